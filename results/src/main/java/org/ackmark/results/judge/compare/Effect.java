package org.ackmark.results.judge.compare;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.soabase.recordbuilder.core.RecordBuilder;
import org.ackmark.results.model.Point;

/**
 * The change in one metric of one benchmark from the base build to the candidate build. Percentages
 * are relative to the base, so -20 means 20 % lower. Values that could not be computed are absent,
 * and {@code note} says why.
 *
 * @param primary whether this is the benchmark's primary metric; only primary metrics get a verdict
 * @param base median of the base
 * @param candidate median of the candidate
 * @param samples the number of paired measurements or, if they are unpaired, the smaller of the two
 *     sample sizes
 * @param effectPercent Hodges–Lehmann estimate of the change
 * @param lowPercent the lower bound of the confidence interval; absent if unbounded
 * @param highPercent upper end; absent where unbounded
 * @param p the p value of the change
 * @param pAdjusted the p value after Holm's correction across all primary metrics
 * @param marginPercent the largest change that counts as irrelevant
 * @param marginSource where the margin comes from
 * @param noisePercent the standard deviation between paired measurements, or between runs
 * @param detectablePercent the smallest change that could be detected at this noise; against a
 *     baseline, the loss that three runs must exceed
 * @param verdict the verdict; absent if the metric is not primary or nothing can be concluded
 * @param moreSamples the estimated number of further rounds or runs needed for a verdict; absent if
 *     more would not help or are not needed
 * @param note a caveat, such as why nothing can be concluded; absent if there is none
 * @param failure why the candidate has missing results, such as a failed or skipped benchmark;
 *     absent if its results are complete
 * @param newFailure whether it fails for a reason that the baseline's last run did not have; absent
 *     unless it fails against a baseline. Since 1.3
 */
@RecordBuilder
public record Effect(
    @JsonUnwrapped Point point,
    String metric,
    boolean higherIsBetter,
    boolean primary,
    Double base,
    Double candidate,
    int samples,
    Double effectPercent,
    Double lowPercent,
    Double highPercent,
    Double p,
    Double pAdjusted,
    double marginPercent,
    String marginSource,
    Double noisePercent,
    Double detectablePercent,
    ChangeKind verdict,
    Integer moreSamples,
    String note,
    String failure,
    Boolean newFailure)
    implements EffectBuilder.With {

  public Outcome outcome() {
    return failure != null ? Outcome.FAILED : Outcome.of(verdict);
  }

  /** Returns whether a baseline has shown that this failure is new. */
  public boolean failsAnew() {
    return Boolean.TRUE.equals(newFailure);
  }

  /** Returns whether the metric changed for the worse. */
  public boolean worse() {
    return effectPercent != null && effectPercent != 0 && (effectPercent > 0) != higherIsBetter;
  }

  /** Returns whether the estimate is a loss beyond the margin. */
  public boolean exceedsMargin() {
    return worse() && margins() > 1;
  }

  /** Returns the size of the estimate, in either direction, as a multiple of the margin. */
  double margins() {
    return Math.abs(Math.log1p(effectPercent / 100)) / Math.log1p(marginPercent / 100);
  }
}
