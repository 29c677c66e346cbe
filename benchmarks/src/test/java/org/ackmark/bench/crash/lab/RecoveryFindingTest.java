package org.ackmark.bench.crash.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.junit.jupiter.api.Test;

class RecoveryFindingTest {
  @Test
  void shouldNotFileAGapAsARefusalIfTheLogWrapsTheException() {
    RecoveryFinding gap = wrapped(new FaultException(ContentFault.HOLE, 4, 6L, "5 is missing"));
    assertEquals(ContentFault.HOLE, gap.fault());
    assertEquals(4, gap.lsn());
    assertEquals(ContentFault.REFUSED, wrapped(new IOException("bad header")).fault());
  }

  private static RecoveryFinding wrapped(IOException cause) {
    return RecoveryFinding.of(_ -> {
      throw new IOException("the replay failed", new UncheckedIOException(cause));
    });
  }
}
