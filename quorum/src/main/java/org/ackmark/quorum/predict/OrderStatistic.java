package org.ackmark.quorum.predict;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Computes the distribution of the time until k of n nodes have answered. This time is the k-th
 * smallest of n independent draws, one from each node's measured latencies. The result is exact for
 * the given samples.
 *
 * <p>By a time t, each node has answered with a known probability. The number of answers is
 * therefore a sum of independent Bernoulli variables (Wang, "On the number of successes in
 * independent trials", Statistica Sinica 3, 1993). The probability that this sum is at least k is
 * computed from the per-node probabilities by dynamic programming. Immutable.
 */
public final class OrderStatistic {
  /** A sum of fractions that should be 1 may be lower by this much. */
  private static final double ROUNDING = 1e-12;

  private final List<Times> nodes;
  private final int k;
  private final long[] timesNs; // all times in the samples, ascending

  /**
   * Creates the statistic for k of these nodes.
   *
   * @param nodes the measured times of each node
   */
  public OrderStatistic(List<Times> nodes, int k) {
    if (k < 1 || k > nodes.size()) {
      throw new IllegalArgumentException("k=" + k + " nodes=" + nodes.size());
    }
    this.nodes = List.copyOf(nodes);
    this.k = k;
    this.timesNs =
        nodes.stream()
            .flatMapToLong(times -> IntStream.range(0, times.count()).mapToLong(times::at))
            .sorted()
            .distinct()
            .toArray();
  }

  /** The probability that k nodes have answered within {@code timeNs}. */
  public double shareWithin(long timeNs) {
    double[] chance = new double[nodes.size() + 1]; // by number of answers
    chance[0] = 1;
    for (int node = 0; node < nodes.size(); node++) {
      double answered = nodes.get(node).shareWithin(timeNs);
      for (int answers = node + 1; answers > 0; answers--) {
        chance[answers] = chance[answers] * (1 - answered) + chance[answers - 1] * answered;
      }
      chance[0] *= 1 - answered;
    }
    double sum = 0;
    for (int answers = k; answers < chance.length; answers++) {
      sum += chance[answers];
    }
    return sum;
  }

  /**
   * Returns a percentile of the time until k nodes have answered, in nanoseconds.
   *
   * @param percentile above 0, at most 100
   */
  public long percentileNs(double percentile) {
    if (!(percentile > 0 && percentile <= 100)) {
      throw new IllegalArgumentException("percentile=" + percentile);
    }
    int low = 0;
    int high = timesNs.length - 1; // by then all have answered
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (shareWithin(timesNs[middle]) >= percentile / 100 - ROUNDING) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return timesNs[low];
  }
}
