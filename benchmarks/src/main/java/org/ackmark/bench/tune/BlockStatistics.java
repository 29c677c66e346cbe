package org.ackmark.bench.tune;

import java.util.Arrays;
import java.util.List;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Slo;
import org.ackmark.results.stats.Interval;
import org.ackmark.results.stats.SessionSpread;
import org.ackmark.results.stats.SignedRank;

/**
 * Computes estimates and confidence intervals from repeated load tests of one log configuration.
 * Each test is one sample. Latencies are log-transformed because their noise is multiplicative.
 */
final class BlockStatistics {
  /** The two-sided confidence; each bound alone holds with 95 %. */
  static final double CONFIDENCE = 0.90;

  private static final double HALF = 0.5;

  private BlockStatistics() {}

  /** Returns the centre of a metric; very large if most loads failed. */
  static long centerNs(List<LoadTestResult> blocks, Slo.Statistic metric) {
    return Math.round(Math.exp(SignedRank.center(logs(blocks, metric))));
  }

  static Interval intervalNs(List<LoadTestResult> blocks, Slo.Statistic metric) {
    Interval logs = SignedRank.centerInterval(logs(blocks, metric), CONFIDENCE);
    return new Interval(Math.exp(logs.low()), Math.exp(logs.high()));
  }

  /**
   * Returns the time to plan for. One more load like these would stay below it in 99 of 100 cases,
   * with a margin because two runs differ more than the loads of one do.
   */
  static long planNs(List<LoadTestResult> loads, Slo.Statistic metric, long reportedNs) {
    double[] logs = logs(loads, metric);
    double predicted = -SessionSpread.effect(logs, new double[] {0}, 0.98).low();
    // One stall would put the prediction far beyond anything that was measured.
    double worst = Math.max((double) reportedNs, Math.exp(Arrays.stream(logs).max().orElseThrow()));
    return Math.round(BoundVerdict.CLEAR * Math.clamp(Math.exp(predicted), worst, 2 * worst));
  }

  private static double[] logs(List<LoadTestResult> blocks, Slo.Statistic metric) {
    return blocks.stream()
        .mapToDouble(block -> Math.log((double) Math.max(1, block.ns(metric))))
        .toArray();
  }

  /** Returns whether a bound holds; inconclusive if the interval includes it. */
  static Outcome outcome(List<LoadTestResult> blocks, Slo.Term term) {
    Interval ns = intervalNs(blocks, term.statistic());
    if (ns.high() < term.limitNs()) {
      return Outcome.MET;
    }
    return ns.low() >= term.limitNs() ? Outcome.NOT_MET : Outcome.INCONCLUSIVE;
  }

  /** Returns whether the rate is sustained. An occasional miss is tolerated. */
  static Outcome held(List<LoadTestResult> blocks) {
    double[] misses = blocks.stream().mapToDouble(block -> block.held() ? 0 : 1).toArray();
    Interval missed = SignedRank.centerInterval(misses, CONFIDENCE);
    if (missed.high() < HALF) {
      return Outcome.MET;
    }
    return missed.low() > HALF ? Outcome.NOT_MET : Outcome.INCONCLUSIVE;
  }
}
