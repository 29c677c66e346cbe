package org.ackmark.bench.tune;

import java.util.List;
import org.ackmark.results.model.Slo;
import org.ackmark.results.store.latency.LatencyHistogram;

/**
 * Computes a latency percentile or maximum over the combined records of several load tests, so that
 * a stall in one test is not hidden.
 */
final class PooledLatency {
  private PooledLatency() {}

  /**
   * Returns the statistic of the merged histograms; 0 if no load has response times. If a histogram
   * is missing, returns the value of the worst load, which is an upper bound.
   */
  static long ns(List<LoadTestResult> loads, Slo.Statistic statistic) {
    List<LoadTestResult> measured = measured(loads);
    if (statistic == Slo.Statistic.MAX || !haveHistograms(measured)) {
      return measured.stream().mapToLong(load -> load.ns(statistic)).max().orElse(0);
    }
    LatencyHistogram all =
        LatencyHistogram.merged(measured.stream().map(LoadTestResult::histogram).toList());
    Long ns = statistic.of(all.latency());
    return ns == null ? all.maxNs() : ns;
  }

  /** Returns whether {@link #ns} is the percentile itself, and not only an upper bound. */
  static boolean isExact(List<LoadTestResult> loads, Slo.Statistic percentile) {
    List<LoadTestResult> measured = measured(loads);
    return haveHistograms(measured)
        && measured.stream().mapToLong(load -> load.histogram().count()).sum()
            >= percentile.minCount();
  }

  /** Returns the loads that have response times. */
  static List<LoadTestResult> measured(List<LoadTestResult> loads) {
    return loads.stream().filter(load -> !load.failed()).toList();
  }

  private static boolean haveHistograms(List<LoadTestResult> loads) {
    return !loads.isEmpty() && loads.stream().allMatch(load -> load.histogram() != null);
  }
}
