package org.ackmark.bench.measure;

import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Counts how evenly the shards of a trial were served. Not thread-safe. */
public final class ShardBalance {
  /** With fewer operations per shard, the end of the window decides which one is behind. */
  private static final int MIN_OPERATIONS = 10;

  private final long[] done;
  private final long[] demand;

  public ShardBalance(int shards) {
    this.done = new long[shards];
    this.demand = new long[shards];
  }

  /** Adds completed operations, and what asked for them: writers, or records that were due. */
  public void add(int shard, long operations, long itsDemand) {
    done[shard] += operations;
    demand[shard] += itsDemand;
  }

  /**
   * Returns the value of {@link org.ackmark.results.model.Metric#SLOWEST_SHARD_SHARE}; null if it
   * has no meaning.
   */
  public Double slowestShare() {
    long allDone = LongStream.of(done).sum();
    long allDemand = LongStream.of(demand).sum();
    if (done.length == 1 || allDone < (long) MIN_OPERATIONS * done.length) {
      return null;
    }
    // A shard may be slower for having fewer writers, but need not be faster for having more.
    return IntStream.range(0, done.length)
        .filter(i -> demand[i] > 0)
        .mapToDouble(
            i -> done[i] / (allDone * Math.min(1.0 / done.length, (double) demand[i] / allDemand)))
        .min()
        .orElseThrow();
  }
}
