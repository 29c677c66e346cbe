package org.ackmark.bench.measure.open;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.ackmark.results.model.ThreadKind;
import org.junit.jupiter.api.Test;

class ResponseFloorTest {
  private static final long DELAY_NS = 40_000_000;

  @Test
  void shouldNotLeaveOutTheDelayOfTheSender() throws InterruptedException {
    Ticker clock = new SystemTicker();
    Ticker late =
        new Ticker() {
          @Override
          public long nowNs() {
            return clock.nowNs();
          }

          @Override
          public void awaitNs(long untilNs) {
            clock.awaitNs(untilNs + DELAY_NS);
          }

          @Override
          public void park() {
            clock.park();
          }
        };
    assertTrue(ResponseFloor.medianNs(late, offer(50)).orElseThrow() >= DELAY_NS);
  }

  @Test
  void shouldNotBeNegativeBecauseARecordWasSentEarly() throws InterruptedException {
    assertTrue(ResponseFloor.medianNs(new SystemTicker(), offer(20_000)).orElseThrow() > 0);
  }

  @Test
  void shouldNotClaimAFloorWhereNoThreadSleeps() throws InterruptedException {
    assertTrue(ResponseFloor.medianNs(new SystemTicker(), offer(0)).isEmpty());
    assertTrue(ResponseFloor.medianNs(new SystemTicker(), offer(500_000)).isEmpty());
  }

  private static OpenLoad.Offer offer(long perSecond) {
    return new OpenLoad.Offer(ThreadKind.CALLBACKS, 64, Arrival.POISSON, perSecond, 1, null);
  }
}
