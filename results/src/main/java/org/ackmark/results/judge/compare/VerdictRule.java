package org.ackmark.results.judge.compare;

import org.ackmark.results.stats.Interval;

/**
 * Answers whether a change is worse than the margin, from its confidence interval and p value.
 * Pure.
 */
final class VerdictRule {
  private VerdictRule() {}

  /**
   * Returns the verdict. Interval and margin are natural logarithms of candidate over base.
   *
   * @param margin the largest change that counts as irrelevant
   * @param alpha the significance level
   */
  static ChangeKind of(
      Interval interval, double pAdjusted, double margin, double alpha, boolean higherIsBetter) {
    double worstGain = higherIsBetter ? interval.low() : -interval.high();
    double bestGain = higherIsBetter ? interval.high() : -interval.low();
    boolean significant = pAdjusted <= alpha;
    if (worstGain >= -margin) {
      return significant && worstGain > margin ? ChangeKind.IMPROVED : ChangeKind.SAME;
    }
    return significant && bestGain < -margin ? ChangeKind.REGRESSED : ChangeKind.INCONCLUSIVE;
  }
}
