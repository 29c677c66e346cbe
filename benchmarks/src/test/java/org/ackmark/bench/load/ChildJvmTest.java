package org.ackmark.bench.load;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ChildJvmTest {
  @Test
  void shouldNotStopALoadBeforeItCanSayWhatItWaitedFor() {
    long loadS = 30;
    long waitS = TimeUnit.NANOSECONDS.toSeconds(InFlight.ACK_TIMEOUT_NS);
    long limitS = ChildJvm.limitS(TimeUnit.SECONDS.toNanos(loadS));
    // warm-up and measurement each wait for room, and for their last records
    assertTrue(limitS > loadS + 4 * waitS, limitS + " s");
  }
}
