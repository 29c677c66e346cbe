package org.ackmark.results.judge.compare;

import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Point;
import org.ackmark.results.stats.Interval;

/**
 * The change in a metric between two builds, to which the samples of every source are reduced. It
 * has no verdict yet, and its p value is not yet corrected for multiple testing by Holm's method.
 *
 * @param base the typical value of the base; null if there is none
 * @param candidate the typical value of the candidate; null if there is none
 * @param samples the number of pairs or values; if 0, the estimate is undefined
 * @param note why there are no samples, unless the gaps say it; otherwise null
 */
record LogEffect(
    Point point,
    Metric metric,
    Double base,
    Double candidate,
    int samples,
    Estimate estimate,
    Margin margin,
    String note,
    Gaps gaps) {
  private static final Estimate UNKNOWN = new Estimate(0, Interval.unbounded(), 1, 0);

  /** Returns the effect on a metric before its samples are known. */
  static LogEffect of(Point point, Metric metric, Margin margin, Gaps gaps) {
    return new LogEffect(point, metric, null, null, 0, UNKNOWN, margin, null, gaps);
  }

  /** Returns a copy with the estimate from so many samples. */
  LogEffect estimated(double before, double after, int count, Estimate found) {
    return new LogEffect(point, metric, before, after, count, found, margin, null, gaps);
  }

  /** Returns a copy for too few samples. A side that has logarithms still shows its median. */
  LogEffect unknown(double[] before, double[] after, String why) {
    String said = gaps.complete() ? why : null;
    return new LogEffect(
        point, metric, median(before), median(after), 0, UNKNOWN, margin, said, gaps);
  }

  double center() {
    return estimate.center();
  }

  Interval interval() {
    return estimate.interval();
  }

  /** Returns what the estimate alone says, given its corrected p value. */
  ChangeKind change(double pAdjusted) {
    return VerdictRule.of(
        interval(), pAdjusted, margin.log(), Rules.STANDARD.alpha(), metric.higherIsBetter());
  }

  private static Double median(double[] logs) {
    return logs.length == 0 ? null : Double.valueOf(Math.exp(Spread.median(logs)));
  }
}
