package org.ackmark.results.stats;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.ackmark.results.model.Checks;
import org.apache.commons.statistics.distribution.NormalDistribution;

/**
 * The two-sided sign-flip permutation test for paired differences. Under the null hypothesis, each
 * difference is equally likely to be positive or negative. The test recomputes the mean for each
 * possible assignment of signs to the differences. The p value is the fraction of these means that
 * are at least as far from zero as the observed mean.
 *
 * <p>Source: R. A. Fisher, "The Design of Experiments" (1935), section 21. When the assignments are
 * sampled at random, the p value is corrected as in B. Phipson and G. K. Smyth, "Permutation
 * P-values Should Never Be Zero" (2010). Pure and thread-safe.
 */
public final class SignFlip {
  private static final int MAX_EXACT = 20;
  private static final int PATTERNS = 100_000;

  /** Beyond this size, sampling takes seconds and the normal approximation is as good. */
  private static final int MAX_SAMPLED = 1000;

  /** Sums that differ by less than this share of the sum of magnitudes count as ties. */
  private static final double ROUNDING = 1e-12;

  private SignFlip() {}

  /**
   * Returns the probability of a mean this far from zero. Up to 20 values it is exact, and the seed
   * has no effect. Beyond that it comes from 100,000 seeded patterns plus the observed one. Above
   * 1,000 values it is the normal approximation, but never below the resolution of those patterns.
   * Values whose mean is zero give 1.
   *
   * @throws IllegalArgumentException if there are no values or one is not finite
   */
  public static double pValue(double[] values, long seed) {
    Checks.values("values", values, 1);
    double[] scaled = PowerOfTwoScale.of(values).down(values);
    double rounding = ROUNDING * Arrays.stream(scaled).map(Math::abs).sum();
    double threshold = Math.abs(Arrays.stream(scaled).sum()) - rounding;
    if (threshold <= 0) {
      return 1;
    }
    if (scaled.length > MAX_SAMPLED) {
      return Math.max(smallestPValue(scaled.length), normal(scaled, threshold));
    }
    return scaled.length <= MAX_EXACT
        ? exact(scaled, threshold)
        : sampled(scaled, threshold, new SplittableRandom(seed));
  }

  /**
   * Returns the smallest p that n values can give: 2/2ⁿ where exact, 1/100,001 beyond.
   *
   * @throws IllegalArgumentException if n is below 1
   */
  public static double smallestPValue(int n) {
    Checks.atLeast(1, "n", n);
    return n <= MAX_EXACT ? Math.scalb(1.0, 1 - n) : 1.0 / (PATTERNS + 1);
  }

  /** Counts all patterns by combining the sums over the first and second half of the values. */
  private static double exact(double[] values, double threshold) {
    int middle = values.length / 2;
    double[] first = sums(Arrays.copyOfRange(values, 0, middle));
    double[] second = sums(Arrays.copyOfRange(values, middle, values.length));
    long beyond = 0;
    int end = second.length;
    for (double sum : first) {
      while (end > 0 && sum + second[end - 1] >= threshold) {
        end--;
      }
      beyond += second.length - end;
    }
    return Math.scalb(2.0 * beyond, -values.length);
  }

  /** Returns the sums over all sign patterns, ascending. */
  private static double[] sums(double[] values) {
    double[] sums = {0};
    for (double value : values) {
      double[] longer = new double[2 * sums.length];
      for (int i = 0; i < sums.length; i++) {
        longer[2 * i] = sums[i] - value;
        longer[2 * i + 1] = sums[i] + value;
      }
      sums = longer;
    }
    Arrays.sort(sums);
    return sums;
  }

  /** Over all patterns the sum has mean zero, and the sum of squares as its variance. */
  private static double normal(double[] values, double threshold) {
    double deviation = Math.sqrt(Arrays.stream(values).map(value -> value * value).sum());
    return 2 * NormalDistribution.of(0, deviation).survivalProbability(threshold);
  }

  private static double sampled(double[] values, double threshold, SplittableRandom random) {
    int beyond = 0;
    for (int i = 0; i < PATTERNS; i++) {
      if (Math.abs(flipped(values, random)) >= threshold) {
        beyond++;
      }
    }
    return (beyond + 1.0) / (PATTERNS + 1);
  }

  private static double flipped(double[] values, SplittableRandom random) {
    double sum = 0;
    long signs = 0;
    for (int i = 0; i < values.length; i++) {
      signs = i % Long.SIZE == 0 ? random.nextLong() : signs >>> 1;
      sum += (signs & 1) == 0 ? values[i] : -values[i];
    }
    return sum;
  }
}
