package org.ackmark.bench.replicas.node;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LeaseTest {
  @Test
  void shouldNotWaitForEverOnALinkThatIsDown() throws Exception {
    try (PipedOutputStream silent = new PipedOutputStream()) {
      new Lease(new PipedInputStream(silent)).awaitEnd(Duration.ofMillis(1));
    }
  }

  @Test
  void shouldLastUntilTheLeaderEndsAndNoLonger() throws Exception {
    FutureTask<Void> end;
    try (PipedOutputStream leader = new PipedOutputStream()) {
      Lease lease = new Lease(new PipedInputStream(leader));
      end =
          new FutureTask<>(() -> {
            lease.awaitEnd(Duration.ofDays(1));
            return null;
          });
      Thread node = Thread.ofPlatform().daemon().start(end);
      leader.write('\n');
      leader.flush();
      assertFalse(node.join(Duration.ofMillis(50)));
    }
    end.get();
  }
}
