package org.ackmark.results.stats;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import org.ackmark.results.Quantities;

/**
 * The ratio of two quantities that were measured in the same blocks, with its 95 % confidence
 * interval. Immutable.
 *
 * <p>It is the gate's statistic: {@link SignedRank} over the logarithms of the blocks' ratios.
 * Ranks give no interval for fewer than six blocks, so Student's interval stands in there. For two
 * blocks that would span decades, so one or two blocks have none, and tell apart only what differs
 * grossly.
 *
 * @param low the lower bound; null for fewer than three blocks
 * @param high the upper bound; null like the lower
 * @param toldApart whether the interval excludes 1; without one, whether a single block differs by
 *     a factor of 2, or both blocks by 1.5
 */
public record PairedRatio(double estimate, Double low, Double high, int blocks, boolean toldApart) {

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
    if (logs.length < 3) {
      double gross = Math.log1p(1.0 / logs.length);
      boolean apart = Arrays.stream(logs).allMatch(it -> it * Math.signum(logs[0]) >= gross);
      return Optional.of(new PairedRatio(estimate, null, null, logs.length, apart));
    }
    Interval ranked = SignedRank.centerInterval(logs, CONFIDENCE);
    Interval interval = ranked.bounded() ? ranked : student(logs);
    return Optional.of(
        new PairedRatio(
            estimate,
            Math.exp(interval.low()),
            Math.exp(interval.high()),
            logs.length,
            !interval.contains(0)));
  }

  private static Interval student(double[] values) {
    int n = values.length;
    double mean = Arrays.stream(values).average().orElseThrow();
    double variance = Arrays.stream(values).map(it -> (it - mean) * (it - mean)).sum() / (n - 1);
    double half = Student.critical(n - 1.0, CONFIDENCE) * Math.sqrt(variance / n);
    return new Interval(mean - half, mean + half);
  }

  /** Returns whether the ratio is told apart from 1, and higher. */
  public boolean above() {
    return toldApart && estimate > 1;
  }

  /** Returns the estimate with two digits, such as {@code 0.31×}. */
  public String times() {
    return digits(estimate, RoundingMode.HALF_UP) + "×";
  }

  /** Returns the interval, rounded outwards, such as {@code 16-21}; empty if there is none. */
  public String range() {
    return low == null
        ? ""
        : digits(low, RoundingMode.FLOOR) + "-" + digits(high, RoundingMode.CEILING);
  }

  /**
   * Returns the longer side of the interval, such as {@code ±12%}, or {@code wide} from 100 % on,
   * so that a table keeps room for it; empty if there is none.
   */
  public String plusMinus() {
    if (low == null) {
      return "";
    }
    long percent =
        (long) Math.ceil(100 * Math.max(high - estimate, estimate - low) / estimate - 1e-6);
    return percent < 100 ? "±" + percent + "%" : "wide";
  }

  /** Returns estimate and range, such as {@code 18× (16-21)}. */
  public String words() {
    return times() + " (" + (low == null ? Quantities.count(blocks, "block") : range()) + ")";
  }

  private static String digits(double value, RoundingMode mode) {
    // Six digits first, so that the error of a logarithm does not round 2 up to 2.1.
    BigDecimal two = new BigDecimal(value, new MathContext(6)).round(new MathContext(2, mode));
    return two.setScale(Math.clamp(two.scale() + 2L - two.precision(), 0, 3), mode).toPlainString();
  }
}
