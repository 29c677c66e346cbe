package org.ackmark.results.calibration;

import java.util.List;
import java.util.stream.Stream;
import org.ackmark.results.Arm;
import org.ackmark.results.compare.Comparison;
import org.ackmark.results.compare.Effect;
import org.ackmark.results.compare.Margin;
import org.ackmark.results.compare.PairedComparison;
import org.ackmark.results.compare.Rules;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.stats.Power;
import org.apache.commons.statistics.distribution.ChiSquaredDistribution;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * Estimates a machine's measurement noise from a benchmark of two copies of the same build. From
 * the noise it derives two settings for regression checks: the number of measurement rounds
 * (blocks), and the margin within which a change is ignored. Pure.
 *
 * <p>The margin is chosen so that an unchanged build gets the verdict "same" in 80 % of
 * comparisons. For n rounds with standard deviation sd, this margin is (t₁ + t₂) · sd ÷ √n. Here t₁
 * and t₂ are the quantiles of Student's t for the confidence level and for the statistical power.
 * If the user's minimum margin is larger, that minimum is used.
 *
 * <p>More rounds allow a smaller margin. The calibrator starts with 12 rounds and adds rounds until
 * a 20 % change would be detected in 95 % of comparisons. It never chooses more than 24.
 */
public final class Calibrator {
  /** The confidence of the upper bound on the deviation, which a few values tend to understate. */
  private static final double BOUND_CONFIDENCE = 0.95;

  /**
   * The allowance for noise that varies over time on a shared machine. One recorded hour was 1.4
   * times as noisy as the statistical bound from the minutes before it.
   */
  private static final double OTHER_HOURS = 1.5;

  /** The default lower limit of a margin. */
  public static final double FLOOR_PERCENT = 3;

  static final int MIN_BLOCKS = 12;
  static final int MAX_BLOCKS = 24;

  /** The target probability of detecting a 20 % change. */
  public static final double ENOUGH = 0.95;

  /** The power on each side for finding an unchanged build the same. */
  private static final double ONE_SIDE = 0.9;

  private static final double FIFTH = Math.log(1 / 0.8);
  private static final double TENTH = Math.log(1 / 0.9);

  private final double floor;

  public Calibrator(double floorPercent) {
    this.floor = new Margin(floorPercent, "floor").log();
  }

  /** Calibrates; throws IllegalArgumentException without a control arm or enough blocks. */
  public Calibration calibrate(StoredRun stored) {
    List<Arm> controls = stored.run().arms(Arm.Role.CONTROL);
    if (controls.isEmpty()) {
      throw new IllegalArgumentException(
          "run=%s, calibration needs a run that measured two copies of the base build"
              .formatted(stored.run().id()));
    }
    Comparison comparison = PairedComparison.ofNoise(stored, controls.getFirst());
    List<Effect> effects = comparison.judged().stream().filter(e -> e.samples() > 1).toList();
    if (effects.isEmpty()) {
      throw new IllegalArgumentException(
          "run=%s, calibration needs a run with at least two valid measurement blocks"
              .formatted(stored.run().id()));
    }
    int blocks = effects.stream().mapToInt(e -> blocksFor(bound(e))).max().orElseThrow();
    return new Calibration(
        Calibration.SCHEMA,
        stored.run().methodVersion(),
        stored.environment().fingerprint(),
        stored.run().profileName(),
        stored.profileHash(),
        stored.run().startedAt(),
        stored.run().id(),
        blocks,
        effects.stream().map(effect -> entry(effect, blocks)).toList());
  }

  private Calibration.Entry entry(Effect effect, int blocks) {
    double sd = bound(effect);
    double margin = margin(sd, blocks);
    return new Calibration.Entry(
        effect.point(),
        effect.metric(),
        effect.samples(),
        effect.noisePercent(),
        percent(sd),
        effect.effectPercent(),
        percent(margin),
        power(sd, blocks, FIFTH, margin),
        power(sd, blocks, TENTH, margin));
  }

  private int blocksFor(double sd) {
    return Stream.iterate(MIN_BLOCKS, n -> n < MAX_BLOCKS, n -> n + 1)
        .filter(n -> power(sd, n, FIFTH, margin(sd, n)) >= ENOUGH)
        .findFirst()
        .orElse(MAX_BLOCKS);
  }

  double margin(double sd, int blocks) {
    double wide = Power.detectable(sd, blocks, Rules.STANDARD.confidence(), ONE_SIDE);
    return Math.max(floor, wide);
  }

  private static double power(double sd, int blocks, double effect, double margin) {
    return Power.power(sd, blocks, Rules.STANDARD.confidence(), effect, margin);
  }

  /** Returns an upper bound on the deviation at any hour, as a difference of logarithms. */
  private double bound(Effect effect) {
    int values = effect.samples();
    double chiSquared =
        ChiSquaredDistribution.of(values - 1).inverseCumulativeProbability(1 - BOUND_CONFIDENCE);
    return deviation(effect) * OTHER_HOURS * Math.sqrt((values - 1) / chiSquared);
  }

  /**
   * Returns the deviation that would give the estimate its interval under normal noise. The sample
   * deviation would be too large if a few blocks are outliers, which the estimate ignores.
   */
  private double deviation(Effect effect) {
    if (effect.lowPercent() == null || effect.highPercent() == null) {
      return Math.log1p(effect.noisePercent() / 100);
    }
    double width = Math.log1p(effect.highPercent() / 100) - Math.log1p(effect.lowPercent() / 100);
    double quantile =
        TDistribution.of(effect.samples() - 1)
            .inverseCumulativeProbability((1 + Rules.STANDARD.confidence()) / 2);
    return width / 2 * Math.sqrt(effect.samples()) / quantile;
  }

  private static double percent(double log) {
    return 100 * Math.expm1(log);
  }
}
