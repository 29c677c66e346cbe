package org.ackmark.bench.run;

import java.util.Map;
import org.ackmark.bench.jmh.ForkMetric;

/**
 * The result of one forked JVM.
 *
 * @param metrics the meter's metrics; empty if the fork failed, or if its work has no meter
 * @param score JMH's score; for a single shot its time
 * @param failure why there are no metrics; null if there are
 * @param remark what disturbed the measurement inside the JVM; null if nothing did
 */
record ForkResult(Map<ForkMetric, Double> metrics, double score, String failure, String remark) {
  static ForkResult failed(String why) {
    return new ForkResult(Map.of(), 0, why, null);
  }

  /** Returns a copy with this remark about a disturbance, unless it already has one. */
  ForkResult disturbedBy(String what) {
    return new ForkResult(metrics, score, failure, remark == null ? what : remark);
  }

  /** Returns a count; 0 if it is not known. */
  long count(ForkMetric metric) {
    return Math.round(metrics.getOrDefault(metric, 0.0));
  }
}
