package org.ackmark.wal.commit;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A thread that waits in a loop lets the awaited one run. */
@Tag("concurrent")
class ParkingTest {
  /** A few such threads would keep every carrier from the virtual thread that they wait for. */
  @Test
  void shouldNotLetAnInterruptedVirtualThreadKeepItsCarrier() throws Exception {
    FutureTask<Boolean> napping =
        new FutureTask<>(() -> {
          Thread.currentThread().interrupt();
          for (int i = 0; i < 2000; i++) {
            Parking.nap();
          }
          return Thread.interrupted();
        });
    long startNs = System.nanoTime();
    Thread.ofVirtual().start(napping);
    assertTrue(napping.get(100, TimeUnit.SECONDS), "it stays interrupted");
    assertTrue(System.nanoTime() - startNs >= 2000 * 50_000L, "each nap takes its 50 µs");
  }
}
