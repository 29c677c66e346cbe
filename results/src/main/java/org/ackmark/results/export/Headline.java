package org.ackmark.results.export;

import java.util.Map;
import java.util.Optional;
import org.ackmark.results.Observation;

/**
 * Selects the main metric of a measurement for export. If the workload has commits, this is commits
 * per second. For other workloads, the first duration metric is used. If there is no duration
 * metric, the first rate metric is used.
 */
record Headline(ExportMetric metric, double value) {
  private static final double NS_PER_SECOND = 1e9;

  /** Returns the main metric; empty if there is neither a rate nor a time. */
  static Optional<Headline> of(Observation observation) {
    if (observation.cost().commitsPerSecond() != null) {
      return Optional.of(
          new Headline(ExportMetric.COMMITS_PER_SECOND, observation.cost().commitsPerSecond()));
    }
    return first(observation, false).or(() -> first(observation, true));
  }

  private static Optional<Headline> first(Observation observation, boolean rate) {
    for (Map.Entry<String, Double> metric : observation.metrics().entrySet()) {
      Optional<ExportMetric> known = ExportMetric.ofMetric(metric.getKey());
      if (known.isPresent() && known.get().rate() == rate && metric.getValue() > 0) {
        return Optional.of(new Headline(known.get(), metric.getValue()));
      }
    }
    return Optional.empty();
  }

  /** Returns the number of operations in the duration; 1 if the metric is a time. */
  long operations(long durationNs) {
    return metric.rate() ? Math.max(1, Math.round(value * durationNs / NS_PER_SECOND)) : 1;
  }

  /** Returns time divided by operations. With many writers, this is not the latency of one. */
  double nsPerOperation() {
    return metric.rate() ? NS_PER_SECOND / value : value;
  }
}
