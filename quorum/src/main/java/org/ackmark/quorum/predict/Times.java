package org.ackmark.quorum.predict;

import java.util.Arrays;
import java.util.SplittableRandom;

/** A sorted sample of an operation's measured latencies, in nanoseconds. Immutable. */
public final class Times {
  private final long[] ascendingNs;

  private Times(long[] ascendingNs) {
    this.ascendingNs = ascendingNs;
  }

  /**
   * Returns these durations, which may be in any order.
   *
   * @throws IllegalArgumentException when there are none
   */
  public static Times of(long... ns) {
    if (ns.length == 0) {
      throw new IllegalArgumentException("times=0");
    }
    return new Times(Arrays.stream(ns).sorted().toArray());
  }

  /** The number of durations. */
  public int count() {
    return ascendingNs.length;
  }

  /** Returns the duration at the zero-based {@code rank} in ascending order. */
  public long at(int rank) {
    return ascendingNs[rank];
  }

  /** The fraction of durations that are at most {@code timeNs}. */
  double shareWithin(long timeNs) {
    int low = 0;
    int high = ascendingNs.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (ascendingNs[middle] <= timeNs) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return (double) low / ascendingNs.length;
  }

  /** Returns one of the durations at random, all with the same probability. */
  long draw(SplittableRandom random) {
    return ascendingNs[random.nextInt(ascendingNs.length)];
  }

  /**
   * Returns the latency distribution of two independent operations run in sequence, as {@code
   * draws} sums of one random sample from each.
   */
  public Times plus(Times next, int draws, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    long[] sums = new long[draws];
    Arrays.setAll(sums, _ -> draw(random) + next.draw(random));
    return of(sums);
  }
}
