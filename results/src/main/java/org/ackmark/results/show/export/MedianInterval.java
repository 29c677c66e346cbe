package org.ackmark.results.show.export;

import java.util.Arrays;
import org.apache.commons.statistics.distribution.BinomialDistribution;

/**
 * A sample median with a distribution-free confidence interval of at least 95 %. The method is the
 * one that benchstat uses (Conover, Practical Nonparametric Statistics, section 3.2). A sample of
 * fewer than six values cannot reach 95 % confidence, so its interval extends from the minimum to
 * the maximum.
 *
 * @param median the middle value, or the mean of the two in the middle
 */
record MedianInterval(double median, double low, double high, int values) {
  private static final double MISSED_ON_EACH_SIDE = 0.025;

  static MedianInterval of(double[] unsorted) {
    double[] sorted = unsorted.clone();
    Arrays.sort(sorted);
    int count = sorted.length;
    int cut = cut(count);
    double median = (sorted[(count - 1) / 2] + sorted[count / 2]) / 2;
    return new MedianInterval(median, sorted[cut], sorted[count - 1 - cut], count);
  }

  /** Returns the number of values outside the interval on each side. */
  private static int cut(int count) {
    BinomialDistribution below = BinomialDistribution.of(count, 0.5);
    return Math.max(0, below.inverseCumulativeProbability(MISSED_ON_EACH_SIDE) - 1);
  }

  /** Returns whether there is more than one value. */
  boolean hasSpread() {
    return values > 1;
  }
}
