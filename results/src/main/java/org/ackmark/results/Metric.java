package org.ackmark.results;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * A metric by which benchmark runs can be compared. Each metric's label is also its field name in
 * the result files.
 */
public enum Metric {
  COMMITS_PER_SECOND("commitsPerSecond", true),
  /** Median time from submission to acknowledgement. */
  P50_NS("p50Ns", false),
  /** The 99th percentile of the time from submission to acknowledgement. */
  P99_NS("p99Ns", false),
  /** The 99.9th percentile of the time from submission to acknowledgement. */
  P999_NS("p999Ns", false),
  SYNCS_PER_COMMIT("syncsPerCommit", false),
  BYTES_PER_COMMIT("bytesPerCommit", false),
  /** Commits per second as a share of what the device floor allows. */
  EFFICIENCY("efficiency", true),
  /** The score of a benchmark from JMH's own JSON, in the mode thrpt. */
  OPERATIONS_PER_SECOND("operationsPerSecond", true),
  /** The score of a benchmark from JMH's own JSON, in the modes avgt, sample and ss. */
  OPERATION_NS("operationNs", false);

  private final String label;
  private final boolean higherIsBetter;

  Metric(String label, boolean higherIsBetter) {
    this.label = label;
    this.higherIsBetter = higherIsBetter;
  }

  public static Optional<Metric> labelled(String label) {
    return Stream.of(values()).filter(metric -> metric.label.equals(label)).findFirst();
  }

  /** Returns the metrics that Ackmark measures itself. */
  public static List<Metric> ofLogs() {
    return List.copyOf(EnumSet.range(COMMITS_PER_SECOND, EFFICIENCY));
  }

  public String label() {
    return label;
  }

  public boolean higherIsBetter() {
    return higherIsBetter;
  }

  /** Returns this metric's value in an observation; empty if it was not measured. */
  public OptionalDouble of(Observation observation) {
    return of(observation.cost(), observation.latency(), observation.metrics());
  }

  /** Returns this metric's value among these; empty if it was not measured. */
  public OptionalDouble of(Cost cost, Latency latency, Map<String, Double> further) {
    Number value =
        switch (this) {
          case COMMITS_PER_SECOND -> cost.commitsPerSecond();
          case P50_NS -> latency.p50Ns();
          case P99_NS -> latency.p99Ns();
          case P999_NS -> latency.p999Ns();
          case SYNCS_PER_COMMIT -> cost.syncsPerCommit();
          case BYTES_PER_COMMIT -> cost.bytesPerCommit();
          case EFFICIENCY -> cost.efficiency();
          case OPERATIONS_PER_SECOND, OPERATION_NS -> further.get(label);
        };
    return value == null ? OptionalDouble.empty() : OptionalDouble.of(value.doubleValue());
  }
}
