package org.ackmark.bench.replicas.ssh;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import org.ackmark.bench.input.UsageException;
import org.junit.jupiter.api.Test;

class TimedCopyTest {
  @Test
  void shouldNotSpendTheTimeLimitOnCopying() throws IOException {
    try (TimedCopy copy =
        new TimedCopy(OutputStream.nullOutputStream(), "db2", 1_000, SECONDS.toNanos(300))) {
      copy.write(new byte[100]);
      copy.requireInTime(SECONDS.toNanos(14));
      String said =
          assertThrows(UsageException.class, () -> copy.requireInTime(SECONDS.toNanos(16)))
              .getMessage();
      assertTrue(said.matches("the link to db2 .* --time 8m once"), said);
    }
  }
}
