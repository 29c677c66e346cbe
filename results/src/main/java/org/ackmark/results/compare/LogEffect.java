package org.ackmark.results.compare;

import org.ackmark.results.Metric;
import org.ackmark.results.Point;
import org.ackmark.results.stats.Interval;

/**
 * The change in a metric between two builds, expressed as ln(candidate ÷ base). This intermediate
 * result has no verdict yet, and its p value is not yet corrected for multiple testing by Holm's
 * method.
 *
 * @param base median of the base; null if there is none
 * @param candidate median of the candidate; null if there is none
 * @param samples the number of pairs or values; if 0, the estimates are undefined
 * @param p the p value of the change
 * @param sd standard deviation of one sample
 * @param note why there are no samples; null if there are
 */
record LogEffect(
    Point point,
    Metric metric,
    Double base,
    Double candidate,
    int samples,
    double center,
    Interval interval,
    double p,
    double sd,
    Margin margin,
    String note,
    Gaps gaps) {

  /** Returns an effect that can't be estimated. A side that has values still shows its median. */
  static LogEffect none(
      Point point,
      Metric metric,
      double[] base,
      double[] candidate,
      Margin margin,
      String note,
      Gaps gaps) {
    return new LogEffect(
        point,
        metric,
        median(base),
        median(candidate),
        0,
        0,
        Interval.unbounded(),
        1,
        0,
        margin,
        note,
        gaps);
  }

  /** Returns what the estimate alone says, given its corrected p value. */
  ChangeKind change(double pAdjusted) {
    return VerdictRule.of(
        interval, pAdjusted, margin.log(), Rules.STANDARD.alpha(), metric.higherIsBetter());
  }

  private static Double median(double[] logs) {
    return logs.length == 0 ? null : Double.valueOf(Math.exp(Spread.median(logs)));
  }
}
