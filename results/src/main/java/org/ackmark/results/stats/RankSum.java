package org.ackmark.results.stats;

import java.util.stream.DoubleStream;
import org.ackmark.results.model.Checks;
import org.apache.commons.statistics.inference.MannWhitneyUTest;
import org.apache.commons.statistics.inference.PValueMethod;

/**
 * The Wilcoxon rank-sum test, also known as the Mann–Whitney U test. It tests whether two unpaired
 * samples come from the same distribution, and estimates the shift between them.
 *
 * <p>Sources: H. B. Mann and D. R. Whitney (1947) for the test; M. Hollander and D. A. Wolfe,
 * "Nonparametric Statistical Methods", section 4.3, for the Moses confidence interval. Pure and
 * thread-safe.
 */
public final class RankSum {
  /** Up to this many pairs the exact form is fast; beyond it the normal approximation is close. */
  private static final long MAX_EXACT_PAIRS = 10_000;

  private RankSum() {}

  /**
   * Returns the two-sided p value. Without ties and up to 10,000 pairs of values it is exact, as
   * SciPy's {@code mannwhitneyu(method='exact')}; otherwise by midranks and the normal
   * approximation, corrected for ties and continuity, as {@code method='asymptotic'}. Values that
   * are all equal give 1.
   *
   * @throws IllegalArgumentException if one sample has no values or one is not finite
   */
  public static double pValue(double[] base, double[] candidate) {
    Checks.values("base", base, 1);
    Checks.values("candidate", candidate, 1);
    double[] from = withoutNegativeZeros(base);
    double[] to = withoutNegativeZeros(candidate);
    long different =
        DoubleStream.concat(DoubleStream.of(from), DoubleStream.of(to)).distinct().count();
    if (different == 1) {
      return 1;
    }
    boolean tied = different < (long) from.length + to.length;
    return tied || !isSmall(from.length, to.length) ? asymptotic(from, to) : exact(from, to);
  }

  /**
   * Returns the confidence interval of the shift from base to candidate. It comes from the ordered
   * differences and the exact distribution of U, or its normal approximation above 10,000 pairs. It
   * is unbounded if there are too few values for the confidence. Ties make it conservative.
   *
   * @throws IllegalArgumentException if one sample has no values, one is not finite, or the
   *     confidence is not between 0 and 1
   */
  public static Interval shiftInterval(double[] base, double[] candidate, double confidence) {
    Checks.values("base", base, 1);
    Checks.values("candidate", candidate, 1);
    Checks.share("confidence", confidence);
    return PairwiseValues.differences(base, candidate)
        .between(outside(base.length, candidate.length, (1 - confidence) / 2));
  }

  /**
   * Returns the Hodges–Lehmann estimate of the shift from base to candidate: the median of all
   * differences candidate − base.
   *
   * @throws IllegalArgumentException if one sample has no values, a value is not finite, or a
   *     difference exceeds the range of a double
   */
  public static double shift(double[] base, double[] candidate) {
    Checks.values("base", base, 1);
    Checks.values("candidate", candidate, 1);
    return PairwiseValues.differences(base, candidate).median();
  }

  /** Returns the number of differences that lie below the interval. */
  private static long outside(int m, int n, double tail) {
    if (isSmall(m, n)) {
      return distribution(m, n).within(tail);
    }
    double mean = (double) m * n / 2;
    double deviation = Math.sqrt(mean * (m + n + 1.0) / 6);
    return NullDistribution.withinNormal(mean, deviation, tail);
  }

  private static boolean isSmall(long m, long n) {
    return m * n <= MAX_EXACT_PAIRS;
  }

  /**
   * Returns the distribution of U. It is symmetric in m and n, and this order needs less memory.
   */
  private static NullDistribution distribution(int m, int n) {
    return NullDistribution.rankSum(Math.max(m, n), Math.min(m, n));
  }

  /** Replaces negative zeros, which Commons Statistics ranks below zero. */
  private static double[] withoutNegativeZeros(double[] values) {
    return DoubleStream.of(values).map(value -> value + 0.0).toArray();
  }

  /** Returns the exact p value. Commons Statistics would hold all smaller samples in memory. */
  private static double exact(double[] base, double[] candidate) {
    long pairs = (long) base.length * candidate.length;
    long u = Math.round(MannWhitneyUTest.withDefaults().statistic(base, candidate));
    NullDistribution distribution = distribution(base.length, candidate.length);
    return Math.min(1, 2 * distribution.atMost(Math.min(u, pairs - u)));
  }

  private static double asymptotic(double[] base, double[] candidate) {
    return MannWhitneyUTest.withDefaults()
        .with(PValueMethod.ASYMPTOTIC)
        .test(base, candidate)
        .getPValue();
  }
}
