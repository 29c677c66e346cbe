package org.ackmark.results.show.export;

import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;

/**
 * Selects the main metric of a measurement for export. It is the throughput of commits, gets or
 * scans if there is one, else the first duration, else the first rate.
 */
record Headline(ExportMetric metric, double value) {
  private static final double NS_PER_SECOND = 1e9;

  /** Returns the main metric; empty if there is neither a rate nor a time. */
  static Optional<Headline> of(Observation observation) {
    return Stream.of(Metric.COMMITS_PER_SECOND, Metric.GETS_PER_SECOND, Metric.SCANS_PER_SECOND)
        .flatMap(rate ->
            rate.of(observation).stream()
                .mapToObj(value ->
                    new Headline(ExportMetric.ofMetric(rate.label()).orElseThrow(), value)))
        .findFirst()
        .or(() -> first(observation, ExportMetric::time))
        .or(() -> first(observation, ExportMetric::rate));
  }

  private static Optional<Headline> first(Observation observation, Predicate<ExportMetric> wanted) {
    for (Map.Entry<String, Double> metric : observation.metrics().entrySet()) {
      Optional<ExportMetric> known = ExportMetric.ofMetric(metric.getKey());
      if (known.filter(wanted).isPresent() && metric.getValue() > 0) {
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
