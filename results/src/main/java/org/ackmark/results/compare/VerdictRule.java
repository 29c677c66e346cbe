package org.ackmark.results.compare;

import org.ackmark.results.stats.Interval;

/**
 * Derives a regression verdict from the confidence interval and p value of a measured change. Pure.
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
    if (interval.low() >= -margin && interval.high() <= margin) {
      return ChangeKind.SAME;
    }
    boolean risen = interval.low() > margin;
    boolean fallen = interval.high() < -margin;
    if (pAdjusted > alpha || !(risen || fallen)) {
      return ChangeKind.INCONCLUSIVE;
    }
    return risen == higherIsBetter ? ChangeKind.IMPROVED : ChangeKind.REGRESSED;
  }
}
