package org.ackmark.results.stats;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.results.model.Quantities;

/**
 * The ratio of two quantities that were measured in the same blocks, with its 95 % confidence
 * interval. Immutable.
 *
 * <p>The estimate is the gate's: {@link SignedRank} over the logarithms of the blocks' ratios. The
 * interval is that of the {@link TrimmedMean}, because with few blocks a single outlier would be a
 * bound of the ranks' interval. For two blocks any interval would span decades, so one or two
 * blocks have none, and only a gross difference is significant.
 *
 * @param low the lower bound; null for fewer than three blocks
 * @param high the upper bound; null like the lower
 * @param toldApart whether the interval excludes 1; without one, whether a single block differs by
 *     a factor of 2, or both blocks by 1.5
 */
public record PairedRatio(double estimate, Double low, Double high, int blocks, boolean toldApart) {
  private static final double CONFIDENCE_OF_EACH_LOOK = 0.995;

  /** Returns the ratio of two series of positive values by block; empty if they share no block. */
  public static Optional<PairedRatio> of(Map<Integer, Double> values, Map<Integer, Double> base) {
    return of(values, base, TrimmedMean.CONFIDENCE);
  }

  /**
   * Like {@link #of}, for blocks that were added until the result was clear. Each added block was
   * another chance for noise to look clear, so the interval is wider.
   */
  public static Optional<PairedRatio> afterExtraRounds(
      Map<Integer, Double> values, Map<Integer, Double> base) {
    return of(values, base, CONFIDENCE_OF_EACH_LOOK);
  }

  private static Optional<PairedRatio> of(
      Map<Integer, Double> values, Map<Integer, Double> base, double confidence) {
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
    Interval interval = TrimmedMean.interval(logs, Math.log(estimate), confidence);
    return Optional.of(
        new PairedRatio(
            estimate,
            Math.exp(interval.low()),
            Math.exp(interval.high()),
            logs.length,
            !interval.contains(0)));
  }

  /** Returns whether the ratio is told apart from 1, and higher. */
  public boolean above() {
    return toldApart && estimate > 1;
  }

  /** Returns the estimate with two digits, such as {@code 0.31×}. */
  public String times() {
    return factor() + "×";
  }

  /** Returns the estimate with two digits, and no sign. */
  public String factor() {
    return digits(estimate, RoundingMode.HALF_UP);
  }

  /** Returns the lowest and the highest of some estimates, such as {@code 0.9× to 1.1×}. */
  public static String span(List<PairedRatio> ratios) {
    List<String> sorted =
        ratios.stream()
            .sorted(Comparator.comparingDouble(PairedRatio::estimate))
            .map(PairedRatio::times)
            .distinct()
            .toList();
    return sorted.getFirst() + (sorted.size() > 1 ? " to " + sorted.getLast() : "");
  }

  /** Returns the interval, rounded outwards, such as {@code 16-21}; empty if there is none. */
  public String range() {
    return low == null
        ? ""
        : digits(low, RoundingMode.FLOOR) + "-" + digits(high, RoundingMode.CEILING);
  }

  /** Returns the interval for a sentence, such as {@code 95% CI 16-21}, or why there is none. */
  public String uncertainty() {
    return low == null ? "only " + Quantities.count(blocks, "measurement") : "95% CI " + range();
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
