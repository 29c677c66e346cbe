package org.ackmark.bench.replicas;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Streams through a simulated token bucket with an endless queue, in simulated time. */
class StreamRateTest {
  private static final long MS = 1_000_000;
  private static final int MESSAGE_BYTES = 4096;

  @ParameterizedTest
  @CsvSource({
    "5, 0, 0",
    "5, 0, 1024",
    "5, 200, 32",
    "100, 20, 4096",
    "1000, 0, 0",
    "1000, 50, 1024"
  })
  void shouldCountNeitherBurstNorRamp(int mbit, int roundTripMs, int burstKiB) {
    double perSecond = mbit * 1e6 / 8;
    long tripNs = roundTripMs * MS + 100_000;
    StreamRate rate = new StreamRate(0, tripNs);
    Deque<Long> repliesNs = new ArrayDeque<>();
    double burstNs = 1e9 * burstKiB * 1024 / perSecond;
    double paidNs = -burstNs; // the time up to which the bucket's tokens are spent
    long nowNs = 0;
    while (!rate.isSteady()) {
      while ((long) repliesNs.size() * MESSAGE_BYTES < rate.windowBytes()) {
        paidNs = Math.max(paidNs, nowNs - burstNs) + MESSAGE_BYTES * 1e9 / perSecond;
        repliesNs.add(Math.max(nowNs, (long) paidNs) + tripNs);
      }
      nowNs = repliesNs.removeFirst();
      rate.acknowledged(nowNs, MESSAGE_BYTES);
      assertTrue(nowNs < 6_000 * MS, "the rate does not settle");
    }
    assertEquals(perSecond, (double) rate.bytesPerSecond(), 0.02 * perSecond);
    assertFalse(rate.mayRise());
    assertTrue(rate.windowBytes() < perSecond, "the queue would need seconds to drain");
  }

  @Test
  void shouldNotCallARisingRateTheLinks() {
    StreamRate rate = slices(100, 200, 300, 400, 500, 600);
    assertFalse(rate.isSteady());
    assertTrue(rate.mayRise());
    assertTrue(slices(100, 100, 100).mayRise(), "too short");
    assertFalse(slices(900, 100, 100, 100, 100).mayRise());
  }

  @Test
  void shouldIgnoreAStallAndTheRushAfterIt() {
    assertEquals(400, slices(900, 100, 100, 100, 100, 100, 10, 250, 100).bytesPerSecond());
  }

  @Test
  void shouldHaveNoRateWithoutAnAnswer() {
    assertEquals(0, slices().bytesPerSecond());
    assertEquals(400, slices(100).bytesPerSecond());
  }

  /** Returns a stream with so many bytes in each quarter of a second. */
  private static StreamRate slices(int... bytes) {
    StreamRate rate = new StreamRate(0, 1);
    for (int i = 0; i < bytes.length; i++) {
      assertTrue(rate.acknowledged(250 * MS * (i + 1), bytes[i]));
    }
    return rate;
  }
}
