package org.ackmark.results.compare;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import org.ackmark.results.Point;

/**
 * The change in one metric of one benchmark from the base build to the candidate build. Percentages
 * are relative to the base, so -20 means 20 % lower. Values that could not be computed are absent,
 * and {@code note} says why.
 *
 * @param primary whether it is the point's declared metric; only those get a verdict
 * @param base median of the base
 * @param candidate median of the candidate
 * @param samples pairs of blocks, or the smaller of the two sample sizes
 * @param effectPercent Hodges–Lehmann estimate of the change
 * @param lowPercent lower end of its interval; absent where that is unbounded
 * @param highPercent upper end; absent where unbounded
 * @param p probability of such an estimate if there were no effect
 * @param pAdjusted p after Holm's correction over the family of primary metrics
 * @param marginPercent the largest change that counts as irrelevant
 * @param marginSource where the margin comes from
 * @param noisePercent standard deviation of one pair, or of one session
 * @param detectablePercent the smallest change that could be detected at this noise
 * @param verdict absent for metrics that are not primary, and where nothing can be concluded
 * @param moreSamples about how many more blocks or sessions would give a verdict; absent if no
 *     number would, or none are needed
 * @param note a caveat, such as why nothing can be concluded; absent if there is none
 * @param failure what the candidate lacks: a benchmark that failed, missed its rate, was skipped or
 *     never ran; absent if nothing
 */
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
    Verdict verdict,
    Integer moreSamples,
    String note,
    String failure) {

  public Outcome outcome() {
    return failure != null ? Outcome.FAILED : Outcome.of(verdict);
  }

  /** Returns whether the metric changed for the worse. */
  public boolean worse() {
    return effectPercent != null && effectPercent != 0 && (effectPercent > 0) != higherIsBetter;
  }
}
