package org.ackmark.wal.spi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.wal.AckListener;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class AckTrackerTest {
  private final AckTracker receipts = new AckTracker(10);
  private final List<String> told = new ArrayList<>();
  private final AckListener listener =
      (token, failure) -> told.add(token + (failure == null ? "" : " failed"));

  @Test
  void shouldNotAcknowledgeARecordWithALaterOne() throws Exception {
    receipts.await(receipts.next(), listener);
    receipts.await(receipts.next(), listener);
    receipts.await(12, listener);
    assertEquals(10, receipts.acknowledgedToken());
    receipts.acknowledge(12);
    assertEquals(List.of("12", "12"), told);
    assertEquals(12, receipts.acknowledgedToken());
  }

  @Test
  void shouldFailWhatIsUnderWayAndNothingThatWasAcknowledged() throws Exception {
    IOException why = new IOException("broken");
    receipts.acknowledge(receipts.next());
    receipts.await(receipts.next(), listener);
    receipts.fail(why);
    receipts.acknowledge(12);
    receipts.await(11, listener);
    assertEquals(List.of("12 failed", "11"), told);
    assertSame(why, assertThrows(IOException.class, () -> receipts.await(12)));
    assertThrows(IOException.class, receipts::next);
    assertEquals(11, receipts.acknowledgedToken());
  }

  @Test
  void shouldRefuseATokenThatItHasNotGiven() throws Exception {
    receipts.await(10);
    assertThrows(IllegalArgumentException.class, () -> receipts.await(11));
    assertThrows(IllegalArgumentException.class, () -> receipts.await(0, listener));
  }

  @Test
  void shouldCallEachListenerOnceWhileTheLogRacesWithIt() throws Exception {
    long last = 3L * AckTracker.MAX_PENDING;
    Thread log =
        Thread.ofPlatform()
            .daemon()
            .start(() -> {
              for (long token = 11; token <= last; token++) {
                while (receipts.lastToken() < token) {
                  Thread.yield();
                }
                receipts.acknowledge(token);
              }
            });
    AtomicLong calls = new AtomicLong();
    while (receipts.lastToken() < last) {
      receipts.await(receipts.next(), (_, _) -> calls.incrementAndGet());
    }
    log.join();
    assertEquals(last - 10, calls.get());
  }
}
