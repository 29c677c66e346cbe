package org.ackmark.results.model;

import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Collects the values of an {@link Observation} during a benchmark measurement. To create the
 * observation, call {@link #ok}, {@link #disturbed}, {@link #missed}, {@link #failed} or {@link
 * #skipped}. Not thread-safe.
 */
public final class ObservationBuilder {
  private final SortedMap<String, Double> metrics = new TreeMap<>();
  private final ObservationFields fields = ObservationFields.builder().breakdown(Breakdown.NONE);

  ObservationBuilder(Point point, int block, int position) {
    fields.point(point).block(block).position(position).metrics(metrics);
  }

  public ObservationBuilder arm(String arm) {
    fields.arm(arm);
    return this;
  }

  /** Sets the start and the length of the measured time. Required. */
  public ObservationBuilder time(Instant startedAt, long durationNs) {
    fields.startedAt(startedAt);
    fields.durationNs(durationNs);
    return this;
  }

  public ObservationBuilder cost(Cost cost) {
    fields.cost(cost);
    return this;
  }

  /** Sets the cost, if there were commits, and all further metrics that the readings have. */
  public ObservationBuilder readings(Readings readings) {
    cost(readings.cost());
    readings.values().keySet().stream()
        .filter(Metric::further)
        .forEach(it -> metric(it, readings.get(it)));
    return this;
  }

  public ObservationBuilder latency(Latency latency) {
    fields.latency(latency);
    return this;
  }

  /** Sets the medians of the device probe around the block, in nanoseconds; null if not taken. */
  public ObservationBuilder probe(Long beforeP50Ns, Long afterP50Ns) {
    fields.probeBeforeP50Ns(beforeP50Ns);
    fields.probeAfterP50Ns(afterP50Ns);
    return this;
  }

  public ObservationBuilder conditions(Conditions conditions) {
    fields.conditions(conditions);
    return this;
  }

  /** Sets the bottleneck; null if it was not examined. */
  public ObservationBuilder limit(Limit limit) {
    fields.limit(limit);
    return this;
  }

  public ObservationBuilder hosts(List<HostUse> hosts) {
    fields.hosts(hosts);
    return this;
  }

  public ObservationBuilder breakdown(Breakdown breakdown) {
    fields.breakdown(breakdown);
    return this;
  }

  public ObservationBuilder knobs(Parameters knobs) {
    fields.knobs(knobs);
    return this;
  }

  /** Adds a {@linkplain Metric#further further} metric. */
  public ObservationBuilder metric(Metric metric, double value) {
    return metric(metric.label(), value);
  }

  /** Adds a metric outside the catalogue, whose name carries its unit. */
  public ObservationBuilder metric(String name, double value) {
    metrics.put(name, value);
    return this;
  }

  public ObservationBuilder histogram(String baseName) {
    fields.histogram(baseName);
    return this;
  }

  public Observation ok() {
    return ended(Status.OK, null, null);
  }

  public Observation disturbed(String reason) {
    return ended(Status.DISTURBED, reason, Observation.DisturbedBy.CONDITIONS);
  }

  /** Ends an observation that is disturbed only because its code was not fully compiled. */
  public Observation cold(String reason) {
    return ended(Status.DISTURBED, reason, Observation.DisturbedBy.COMPILER);
  }

  public Observation missed(String reason) {
    return ended(Status.MISSED, reason, null);
  }

  public Observation failed(String reason) {
    return ended(Status.FAILED, reason, null);
  }

  public Observation skipped(String reason) {
    return ended(Status.SKIPPED, reason, null);
  }

  private Observation ended(Status status, String why, Observation.DisturbedBy disturbedBy) {
    boolean skipped = status == Status.SKIPPED;
    fields.status(status).reason(skipped ? null : why).skipped(skipped ? why : null);
    return fields
        .disturbedBy(disturbedBy)
        .limit(fields.breakdown().explained(fields.limit()))
        .build();
  }
}
