package org.ackmark.results.stats;

import org.ackmark.results.model.Checks;

/**
 * Computes the Hodges–Lehmann estimate of the centre of a sample, with a confidence interval. The
 * interval assumes only that the values are independent and symmetric about their centre. Tied
 * values make the interval conservative. The estimate remains usable if up to 29 % of the values
 * are outliers. Without outliers, it is nearly as precise as the mean.
 *
 * <p>Source: J. L. Hodges and E. L. Lehmann, "Estimates of Location Based on Rank Tests", Annals of
 * Mathematical Statistics 34 (1963); M. Hollander and D. A. Wolfe, "Nonparametric Statistical
 * Methods", section 3.3 (Tukey's interval from ordered Walsh averages). Pure and thread-safe.
 */
public final class SignedRank {
  /** Beyond this size, the probability of a single sign pattern would underflow. */
  private static final int MAX_EXACT = 1000;

  private SignedRank() {}

  /**
   * Returns the centre of one sample: the median of the Walsh averages (vᵢ + vⱼ) / 2, i ≤ j.
   *
   * @throws IllegalArgumentException if there are no values or one is not finite
   */
  public static double center(double[] values) {
    Checks.values("values", values, 1);
    return PairwiseValues.averages(values).median();
  }

  /**
   * Returns the confidence interval of the centre, by the exact null distribution or, above 1,000
   * values, its normal approximation. It is unbounded if there are too few values for the
   * confidence: up to 5 for 95 %.
   *
   * @throws IllegalArgumentException if there are no values, one is not finite, or the confidence
   *     is not between 0 and 1
   */
  public static Interval centerInterval(double[] values, double confidence) {
    Checks.values("values", values, 1);
    Checks.share("confidence", confidence);
    return PairwiseValues.averages(values).between(outside(values.length, (1 - confidence) / 2));
  }

  /** Returns the number of averages that lie below the interval. */
  private static long outside(int n, double tail) {
    if (n <= MAX_EXACT) {
      return NullDistribution.signedRank(n).within(tail);
    }
    double mean = n * (n + 1.0) / 4;
    double deviation = Math.sqrt(mean * (2.0 * n + 1) / 6);
    return NullDistribution.withinNormal(mean, deviation, tail);
  }
}
