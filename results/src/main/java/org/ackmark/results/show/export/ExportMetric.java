package org.ackmark.results.show.export;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;

/**
 * The name and unit under which other benchmark tools get a metric. {@link Metric} says which are
 * exported.
 *
 * @param field its name in the results
 * @param counted what is counted, in lowercase with dashes, such as {@code syncs}, {@code p99-ns}
 * @param per the denominator of the unit: {@code s}, {@code op} or {@code sync}; empty for a ratio
 */
record ExportMetric(String field, String counted, String per) {
  private static final String PER_SECOND = "PerSecond";
  private static final String NS = "Ns";
  private static final Map<String, String> DENOMINATORS =
      Map.of(PER_SECOND, "s", "PerCommit", "op", "PerSync", "sync");

  static final ExportMetric P50_NS = named("p50Ns");
  static final ExportMetric P99_NS = named("p99Ns");

  /** Returns a metric if it is exported. Of those outside the catalogue, rates and times are. */
  static Optional<ExportMetric> ofMetric(String name) {
    boolean exported =
        Metric.labelled(name)
            .map(it -> it.is(Metric.Use.EXPORTED))
            .orElse(name.endsWith(PER_SECOND) || name.endsWith(NS));
    return exported ? Optional.of(named(name)) : Optional.empty();
  }

  /** Returns all metrics of an observation: its costs, its latencies, and the others by name. */
  static Map<ExportMetric, Double> of(Observation observation) {
    Map<ExportMetric, Double> metrics = new LinkedHashMap<>();
    Metric.all(Metric.Use.EXPORTED).stream()
        .filter(it -> !it.further())
        .sorted(Comparator.comparing(it -> it.label().endsWith(NS)))
        .forEach(
            it -> it.of(observation).ifPresent(value -> metrics.put(named(it.label()), value)));
    observation
        .metrics()
        .forEach((name, value) -> ofMetric(name).ifPresent(it -> metrics.put(it, value)));
    return metrics;
  }

  boolean rate() {
    return per.equals("s");
  }

  boolean time() {
    return field.endsWith(NS);
  }

  boolean higherIsBetter() {
    return Metric.labelled(field).map(Metric::higherIsBetter).orElse(rate());
  }

  /** Returns its name in lowercase with dashes, such as {@code syncs-per-commit}. */
  String dashed() {
    return dashed(field);
  }

  private static ExportMetric named(String field) {
    for (String suffix : DENOMINATORS.keySet()) {
      if (field.endsWith(suffix)) {
        String counted = field.substring(0, field.length() - suffix.length());
        return new ExportMetric(field, dashed(counted), DENOMINATORS.get(suffix));
      }
    }
    return new ExportMetric(field, dashed(field), field.endsWith(NS) ? "op" : "");
  }

  private static String dashed(String camelCase) {
    return camelCase.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
  }
}
