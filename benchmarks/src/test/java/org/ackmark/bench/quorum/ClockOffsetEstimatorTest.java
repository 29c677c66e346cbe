package org.ackmark.bench.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ClockOffsetEstimatorTest {
  private static final long AHEAD_NS = 3_600_000_000_000L;

  /** Returns an exchange with these delays in each direction. */
  private static TimedExchange exchange(long sentNs, long thereNs, long backNs) {
    return new TimedExchange(sentNs, sentNs + thereNs + AHEAD_NS, sentNs + thereNs + backNs);
  }

  @Test
  void shouldUseTheShortestRoundTrip() {
    ClockOffsetEstimator clock = new ClockOffsetEstimator();
    assertEquals(AHEAD_NS, clock.aheadNs(exchange(1_000, 30, 30)));
    TimedExchange late = exchange(5_000, 700, 30);
    assertEquals(AHEAD_NS, clock.aheadNs(late), "a way there that took long is no clock ahead");
    assertEquals(5_700, late.here(AHEAD_NS).atNs());
  }

  /** Clocks drift, so an old offset becomes wrong. */
  @Test
  void shouldForgetAnAnswerThatIsOld() {
    ClockOffsetEstimator clock = new ClockOffsetEstimator();
    clock.aheadNs(exchange(0, 10, 10));
    TimedExchange later = exchange(10_000_000_000L, 40, 20);
    assertEquals(AHEAD_NS + 10, clock.aheadNs(later));
  }

  /** A wrong offset must not move a request's execution before its sending. */
  @Test
  void shouldClampTheRemoteTimeToTheRoundTrip() {
    TimedExchange exchange = exchange(1_000, 5, 50);
    assertEquals(1_000, exchange.here(AHEAD_NS + 20).atNs());
    assertEquals(1_055, exchange.here(AHEAD_NS - 80).atNs());
  }
}
