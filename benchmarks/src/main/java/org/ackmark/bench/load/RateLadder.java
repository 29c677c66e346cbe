package org.ackmark.bench.load;

import java.util.stream.LongStream;
import org.ackmark.results.judge.tradeoff.RoundRates;

/**
 * Chooses the rates of one row of a curve. All rows share the coarse steps, from a load that is
 * light for the slowest of them. Near its own capacity a row gets every round rate, until it
 * saturates. Not thread-safe.
 */
final class RateLadder {
  /** Below this step, a p99 needs a window of more than a second. */
  private static final long LIGHT_PER_SECOND = 2_000;

  private static final int LIGHT_SHARE = 3;

  /** From this share of its capacity on, the latency of a log may bend upwards. */
  private static final double KNEE = 0.5;

  private final long capacity;
  private final long lowest;
  private final long slowestKnee;
  private long sustained; // the highest such rate of the first block
  private boolean missedLast;
  private boolean saturated;

  /** Takes the capacities of this row and of the slowest one, in records per second. */
  RateLadder(long capacity, long slowestCapacity) {
    long light = Math.clamp(slowestCapacity / LIGHT_SHARE, 1, LIGHT_PER_SECOND);
    this.capacity = capacity;
    this.lowest =
        RoundRates.all().filter(it -> it <= light && RoundRates.isCoarse(it)).max().orElseThrow();
    this.slowestKnee =
        RoundRates.all()
            .filter(it -> it >= KNEE * slowestCapacity && !RoundRates.isCoarse(it))
            .findFirst()
            .orElse(0);
  }

  /** Returns whether a block, counted from 0, measures the row at this round rate. */
  boolean includes(int block, long rate) {
    boolean shared = RoundRates.isCoarse(rate) || rate == slowestKnee;
    return (block == 0 ? !saturated : rate <= sustained)
        && rate >= lowest
        && (shared || rate >= KNEE * capacity);
  }

  /** Takes a result of the first block. One miss below the capacity may be a stall. */
  void ended(long rate, boolean missed) {
    saturated = missed && (missedLast || rate > capacity);
    missedLast = missed;
    sustained = missed ? sustained : rate;
  }

  /** Returns about how many loads the row gets in so many blocks. */
  long expectedLoads(int blocks) {
    return 1 + blocks * expectedRates().count();
  }

  /** Returns the rates that the row will probably sustain. */
  LongStream expectedRates() {
    return RoundRates.all().filter(it -> it <= capacity && includes(0, it));
  }
}
