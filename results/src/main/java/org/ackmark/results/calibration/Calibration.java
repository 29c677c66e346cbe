package org.ackmark.results.calibration;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.ackmark.results.Point;
import org.ackmark.results.Quantities;
import org.ackmark.results.SchemaVersion;
import org.ackmark.results.compare.Margin;
import org.ackmark.results.compare.Margins;
import org.ackmark.results.verdict.Evidence;
import org.ackmark.results.verdict.Gap;
import org.ackmark.results.verdict.Verdict;

/**
 * The measurement noise of a machine, as stored in a calibration file. The noise is estimated by
 * benchmarking two copies of the same build. Immutable.
 *
 * @param profileHash hash of the run's profile
 * @param takenAt when the run began
 * @param blocks the number of measurement rounds that a comparison on this machine should have
 * @param entries one entry per benchmark configuration
 */
public record Calibration(
    SchemaVersion schemaVersion,
    int methodVersion,
    String fingerprint,
    String profileName,
    String profileHash,
    Instant takenAt,
    String run,
    int blocks,
    List<Entry> entries) {
  public static final SchemaVersion SCHEMA = new SchemaVersion(1, 0);

  public Calibration {
    entries = List.copyOf(entries);
  }

  /**
   * The noise of one point, and the margin and power that follow from it.
   *
   * @param metric its primary metric
   * @param pairs the number of blocks that the noise was estimated from
   * @param noisePercent standard deviation of the ratio in one block
   * @param noiseBoundPercent the 95 % upper confidence bound on the noise, plus 50 % for other
   *     times of day. It is derived from the estimate's interval, so a few outliers do not inflate
   *     it. Margin and power are computed from it
   * @param biasPercent the apparent difference of the second arm
   * @param marginPercent the largest irrelevant change, wide enough that an unchanged build is
   *     found the same in 8 of 10 comparisons
   * @param powerOf20Percent probability of detecting a 20 % change with these blocks and this
   *     margin
   * @param powerOf10Percent probability of detecting a 10 % change
   */
  public record Entry(
      @JsonUnwrapped Point point,
      String metric,
      int pairs,
      double noisePercent,
      double noiseBoundPercent,
      double biasPercent,
      double marginPercent,
      double powerOf20Percent,
      double powerOf10Percent) {
    /** Below this power, a 20 % change is missed more often than it is detected. */
    private static final double MIN_POWER = 0.5;

    /**
     * Returns whether it can detect a build that is 20 % slower, which is the purpose of a gate.
     */
    public boolean usable() {
      return powerOf20Percent >= MIN_POWER;
    }
  }

  private enum Needed implements Evidence {
    POWER
  }

  /**
   * Returns whether it is worth saving. Few blocks widen the noise bound, and so lower the power.
   */
  public Verdict judged() {
    long usable = entries.stream().filter(Entry::usable).count();
    return Verdict.passIf(
        Needed.class,
        needed ->
            switch (needed) {
              case POWER ->
                  Gap.unless(
                      usable > 0,
                      "its tolerance margin is too wide to detect a 20 % slowdown",
                      "stop all other work on this machine, and calibrate again with --blocks 24");
            },
        "it can detect a 20 % slowdown of " + Quantities.count(usable, "benchmark"));
  }

  /**
   * Returns the calibrated margins, with the default for other points. The margin of an unusable
   * entry never yields the verdict "same".
   */
  public Margins margins() {
    String source = "calibrated on " + takenAt.atZone(ZoneOffset.UTC).toLocalDate();
    return (point, metric) ->
        entries.stream()
            .filter(entry -> entry.point.equals(point) && entry.metric.equals(metric.label()))
            .findFirst()
            .map(entry -> new Margin(entry.marginPercent, source, !entry.usable()))
            .orElse(Margin.DEFAULT);
  }
}
