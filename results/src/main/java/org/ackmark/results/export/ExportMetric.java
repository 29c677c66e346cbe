package org.ackmark.results.export;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.ackmark.results.Cost;
import org.ackmark.results.Latency;
import org.ackmark.results.Observation;
import org.ackmark.results.answer.StoreRace;

/**
 * A metric that can be exported to other benchmark tools, with its unit and whether higher is
 * better. Maximum latency is not exported, because it grows with the length of a run.
 *
 * @param field its name in the results
 * @param counted what is counted, in lowercase with dashes, such as {@code syncs}, {@code p99-ns}
 * @param per the denominator of the unit: {@code s}, {@code op} or {@code sync}; empty for a ratio
 */
record ExportMetric(String field, String counted, String per) {
  private static final String PER_SECOND = "PerSecond";
  private static final String PER_COMMIT = "PerCommit";
  private static final String PER_SYNC = "PerSync";
  private static final String NS = "Ns";

  static final ExportMetric COMMITS_PER_SECOND = named("commitsPerSecond");
  static final ExportMetric P50_NS = named("p50Ns");
  static final ExportMetric P99_NS = named("p99Ns");
  static final ExportMetric EFFICIENCY = named("efficiency");

  private static final Map<ExportMetric, Function<Cost, Double>> COSTS = new LinkedHashMap<>();
  private static final Map<ExportMetric, Function<Latency, Long>> TIMES = new LinkedHashMap<>();

  static {
    COSTS.put(COMMITS_PER_SECOND, Cost::commitsPerSecond);
    TIMES.put(P50_NS, Latency::p50Ns);
    TIMES.put(P99_NS, Latency::p99Ns);
    TIMES.put(named("p999Ns"), Latency::p999Ns);
    COSTS.put(named("syncsPerCommit"), Cost::syncsPerCommit);
    COSTS.put(named("writesPerCommit"), Cost::writesPerCommit);
    COSTS.put(named("bytesPerCommit"), Cost::bytesPerCommit);
    COSTS.put(named("deviceFlushesPerSync"), Cost::deviceFlushesPerSync);
    COSTS.put(EFFICIENCY, Cost::efficiency);
    COSTS.put(named("allocatedBytesPerCommit"), Cost::allocatedBytesPerCommit);
    COSTS.put(named("deviceBytesPerCommit"), Cost::deviceBytesPerCommit);
    COSTS.put(named("cpuNsPerCommit"), Cost::cpuNsPerCommit);
  }

  /** Returns a further metric of an observation; empty unless it is a rate, a time or a cost. */
  static Optional<ExportMetric> ofMetric(String name) {
    return name.endsWith(PER_SECOND)
            || name.endsWith(NS)
            || name.equals(Cost.WIRE_BYTES_PER_COMMIT)
            || name.equals(StoreRace.MEMORY_BYTES)
        ? Optional.of(named(name))
        : Optional.empty();
  }

  /** Returns all metrics of an observation, in a fixed order. */
  static Map<ExportMetric, Double> of(Observation observation) {
    Map<ExportMetric, Double> metrics = new LinkedHashMap<>();
    COSTS.forEach((metric, cost) -> put(metrics, metric, cost.apply(observation.cost())));
    TIMES.forEach((metric, time) -> put(metrics, metric, time.apply(observation.latency())));
    observation
        .metrics()
        .forEach((name, value) -> ofMetric(name).ifPresent(f -> put(metrics, f, value)));
    return metrics;
  }

  /** Returns the metrics that every observation has; the others would be a biased sample. */
  static List<ExportMetric> common(List<Observation> observations) {
    List<ExportMetric> common = new ArrayList<>(of(observations.getFirst()).keySet());
    observations.forEach(observation -> common.retainAll(of(observation).keySet()));
    return common;
  }

  boolean rate() {
    return per.equals("s");
  }

  boolean time() {
    return field.endsWith(NS);
  }

  boolean higherIsBetter() {
    return rate() || equals(EFFICIENCY);
  }

  /** Returns its name in lowercase with dashes, such as {@code syncs-per-commit}. */
  String dashed() {
    return dashed(field);
  }

  private static ExportMetric named(String field) {
    for (String suffix : List.of(PER_SECOND, PER_COMMIT, PER_SYNC)) {
      if (field.endsWith(suffix)) {
        String counted = field.substring(0, field.length() - suffix.length());
        return new ExportMetric(field, dashed(counted), below(suffix));
      }
    }
    return new ExportMetric(field, dashed(field), field.endsWith(NS) ? "op" : "");
  }

  private static String below(String suffix) {
    return switch (suffix) {
      case PER_SECOND -> "s";
      case PER_COMMIT -> "op";
      default -> "sync";
    };
  }

  private static String dashed(String camelCase) {
    return camelCase.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
  }

  private static void put(Map<ExportMetric, Double> metrics, ExportMetric metric, Number value) {
    if (value != null) {
      metrics.put(metric, value.doubleValue());
    }
  }
}
