package org.ackmark.results.stats;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * The ratio of two quantities that were measured in the same blocks, with its 95 % confidence
 * interval. Immutable.
 *
 * <p>It is the gate's statistic: {@link SignedRank} over the logarithms of the blocks' ratios.
 * Ranks give no interval for fewer than six blocks, so Student's interval stands in there.
 *
 * @param low the lower bound; null for a single block
 * @param high the upper bound; null for a single block
 */
public record PairedRatio(double estimate, Double low, Double high, int blocks) {
  private static final double CONFIDENCE = 0.95;

  /** Returns the ratio of two series of positive values by block; empty if they share no block. */
  public static Optional<PairedRatio> of(Map<Integer, Double> values, Map<Integer, Double> base) {
    double[] logs =
        values.keySet().stream()
            .filter(base::containsKey)
            .mapToDouble(block -> Math.log(values.get(block) / base.get(block)))
            .filter(Double::isFinite)
            .toArray();
    if (logs.length == 0) {
      return Optional.empty();
    }
    double estimate = Math.exp(SignedRank.center(logs));
    if (logs.length == 1) {
      return Optional.of(new PairedRatio(estimate, null, null, 1));
    }
    Interval ranked = SignedRank.centerInterval(logs, CONFIDENCE);
    Interval interval = ranked.bounded() ? ranked : student(logs);
    return Optional.of(
        new PairedRatio(
            estimate, Math.exp(interval.low()), Math.exp(interval.high()), logs.length));
  }

  private static Interval student(double[] values) {
    int n = values.length;
    double mean = Arrays.stream(values).average().orElseThrow();
    double variance = Arrays.stream(values).map(it -> (it - mean) * (it - mean)).sum() / (n - 1);
    double half =
        TDistribution.of(n - 1.0).inverseSurvivalProbability((1 - CONFIDENCE) / 2)
            * Math.sqrt(variance / n);
    return new Interval(mean - half, mean + half);
  }

  /** Returns whether the whole interval lies above 1. */
  public boolean above() {
    return low != null && low > 1;
  }

  /** Returns whether the interval excludes 1. */
  public boolean toldApart() {
    return above() || (high != null && high < 1);
  }

  /** Returns the estimate with two digits, such as {@code 0.31×}. */
  public String times() {
    return digits(estimate, RoundingMode.HALF_UP) + "×";
  }

  /** Returns the interval, rounded outwards, such as {@code 16-21}; empty for a single block. */
  public String range() {
    return low == null
        ? ""
        : digits(low, RoundingMode.FLOOR) + "-" + digits(high, RoundingMode.CEILING);
  }

  /** Returns both, such as {@code 18× (16-21)}. */
  public String words() {
    return times() + " (" + (low == null ? "one block" : range()) + ")";
  }

  private static String digits(double value, RoundingMode mode) {
    // Six digits first, so that the error of a logarithm does not round 2 up to 2.1.
    BigDecimal two = new BigDecimal(value, new MathContext(6)).round(new MathContext(2, mode));
    return two.setScale(Math.clamp(two.scale() + 2L - two.precision(), 0, 3), mode).toPlainString();
  }
}
