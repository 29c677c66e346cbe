package org.ackmark.results.stats;

import java.util.Arrays;
import org.apache.commons.statistics.distribution.NormalDistribution;

/**
 * The exact distribution of a rank statistic under the null hypothesis. The distribution is
 * symmetric, and its values are non-negative integers. Probabilities are computed by adding only
 * positive terms, so that very small probabilities remain accurate. Immutable.
 *
 * <p>The exact computation needs too much time and memory for samples with hundreds of values. For
 * those, {@link #withinNormal} provides a normal approximation.
 */
final class NullDistribution {
  /** The tolerance for a tail that differs from the requested one only by rounding. */
  private static final double ROUNDING = 1e-12;

  private final double[] probabilities;

  private NullDistribution(double[] probabilities) {
    this.probabilities = probabilities;
  }

  /** Returns the distribution of Wilcoxon's T⁺, the sum of the positively signed ranks among n. */
  static NullDistribution signedRank(int n) {
    double[] sums = new double[n * (n + 1) / 2 + 1];
    sums[0] = 1;
    for (int rank = 1, max = 1; rank <= n; rank++, max += rank) {
      for (int sum = max; sum >= 0; sum--) {
        sums[sum] = (sums[sum] + (sum < rank ? 0 : sums[sum - rank])) / 2;
      }
    }
    return new NullDistribution(sums);
  }

  /**
   * Returns the distribution of Mann and Whitney's U, the number of pairs in which the value of the
   * first sample is the greater. The greatest value of all is from the first with probability
   * i/(i+j), and then exceeds all j of the second.
   */
  static NullDistribution rankSum(int first, int second) {
    double[][] row = new double[second + 1][];
    Arrays.setAll(row, _ -> new double[] {1});
    for (int i = 1; i <= first; i++) {
      double[][] next = new double[second + 1][];
      next[0] = new double[] {1};
      for (int j = 1; j <= second; j++) {
        next[j] = mixed((double) i / (i + j), row[j], j, next[j - 1]);
      }
      row = next;
    }
    return new NullDistribution(row[second]);
  }

  /** Returns a mixture: the shifted distribution with probability {@code share}, else the other. */
  private static double[] mixed(double share, double[] shifted, int by, double[] other) {
    double[] mixed = new double[shifted.length + by];
    for (int u = 0; u < shifted.length; u++) {
      mixed[u + by] = share * shifted[u];
    }
    for (int u = 0; u < other.length; u++) {
      mixed[u] += (1 - share) * other[u];
    }
    return mixed;
  }

  double atMost(long value) {
    double sum = 0;
    for (int i = 0; i <= value && i < probabilities.length; i++) {
      sum += probabilities[i];
    }
    return Math.min(1, sum);
  }

  /**
   * Approximates {@link #within} for large samples by the normal distribution of the same mean and
   * deviation, corrected for continuity.
   */
  static long withinNormal(double mean, double deviation, double tail) {
    double quantile = NormalDistribution.of(mean, deviation).inverseCumulativeProbability(tail);
    return Math.max(0, (long) Math.floor(quantile + 0.5));
  }

  /** Returns how many of the smallest values have a total probability of at most {@code tail}. */
  long within(double tail) {
    double limit = tail * (1 + ROUNDING);
    double sum = 0;
    for (int i = 0; i < probabilities.length; i++) {
      sum += probabilities[i];
      if (sum > limit) {
        return i;
      }
    }
    throw new AssertionError("tail=" + tail);
  }
}
