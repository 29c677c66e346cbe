package org.ackmark.bench.crash.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.junit.jupiter.api.Test;

class WatchedRecoveryTest {
  @Test
  void shouldNotWaitForEverForARecovery() throws IOException {
    BlockingQueue<RecoveryFinding> result = new LinkedBlockingQueue<>();
    assertEquals(ContentFault.LATE, WatchedRecovery.of(result::take, 1).fault());

    result.add(new RecoveryFinding(3, ContentFault.NONE, "", 0));
    assertEquals(3, WatchedRecovery.of(result::take, Long.MAX_VALUE).lsn());
  }
}
