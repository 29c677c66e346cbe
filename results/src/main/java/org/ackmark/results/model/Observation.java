package org.ackmark.results.model;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One measurement of one benchmark configuration ({@link Point}). The statistics treat each such
 * measurement as one sample. It is stored as one line of {@code observations.jsonl}, in which the
 * fields of {@code point}, {@code cost} and {@code latency} appear at the top level.
 *
 * @param point what was measured
 * @param arm which build or configuration, in runs that compare several; absent otherwise
 * @param block the measurement round, counted from 0; each round measures every configuration once
 * @param position the position within that round, counted from 0
 * @param startedAt when the measured time began
 * @param durationNs the measured time; 0 if skipped
 * @param status how it ended
 * @param reason why the measurement was disturbed, fell short of its target rate or failed; absent
 *     otherwise
 * @param disturbedBy absent unless it was disturbed. Since 1.6
 * @param skipped why it did not run; absent otherwise
 * @param cost the throughput and the resource usage per commit
 * @param latency service time: from submit to acknowledgement
 * @param probeBeforeP50Ns the median raw disk latency before the round; absent if not measured
 * @param probeAfterP50Ns the median raw disk latency after the round; absent if not measured
 * @param conditions the state of the machine just before, during and just after it
 * @param limit its bottleneck; absent if that was not examined. Since 1.3
 * @param hosts what each host did, the leader first; absent unless replicas ran on hosts. Since 1.4
 * @param breakdown its times by record size and beside background I/O. Since 1.5
 * @param knobs the effective value of every log setting
 * @param metrics further metrics; each name carries its unit, as in {@code responseP99Ns}
 * @param histogram base name of its histogram files; absent if there are none
 */
@RecordBuilder
@RecordBuilder.Options(suffix = "Fields")
public record Observation(
    @JsonUnwrapped Point point,
    String arm,
    int block,
    int position,
    Instant startedAt,
    long durationNs,
    Status status,
    String reason,
    DisturbedBy disturbedBy,
    String skipped,
    @JsonUnwrapped Cost cost,
    @JsonUnwrapped Latency latency,
    Long probeBeforeP50Ns,
    Long probeAfterP50Ns,
    @JsonUnwrapped Conditions conditions,
    Limit limit,
    List<HostUse> hosts,
    @JsonUnwrapped Breakdown breakdown,
    Parameters knobs,
    SortedMap<String, Double> metrics,
    String histogram)
    implements ObservationFields.With {

  /** The knobs by which a third-party log is known; either is enough. */
  public static final String RIVAL = "rival";

  public static final String CODE_VERSION = "codeVersion";

  /** What disturbed a measurement, as far as comparisons tell it apart. */
  public enum DisturbedBy {
    /** Only the JIT compiler, which had not finished. */
    COMPILER,
    CONDITIONS,
    /** The run was stopped during its block. Since 1.7. */
    STOP
  }

  public Observation {
    Checks.present("point", point);
    Checks.atLeast(0, "block", block);
    Checks.atLeast(0, "position", position);
    Checks.present("startedAt", startedAt);
    Checks.atLeast(0, "durationNs", durationNs);
    Checks.present("status", status);
    Checks.atLeast(1, "probeBeforeP50Ns", probeBeforeP50Ns);
    Checks.atLeast(1, "probeAfterP50Ns", probeAfterP50Ns);
    cost = cost == null ? Cost.none() : cost;
    latency = latency == null ? Latency.none() : latency;
    conditions = conditions == null ? Conditions.UNKNOWN : conditions;
    hosts = hosts == null || hosts.isEmpty() ? null : List.copyOf(hosts);
    breakdown = breakdown == null ? Breakdown.NONE : breakdown;
    knobs = knobs == null ? Parameters.none() : knobs;
    metrics = checked(metrics);
    checkReasons(status, reason, skipped);
    checkMeasurements(status, durationNs, cost.commits() != null || !metrics.isEmpty());
  }

  public static ObservationBuilder of(Point point, int block, int position) {
    return new ObservationBuilder(point, block, position);
  }

  /** Returns a copy that is marked as disturbed. */
  public Observation disturbed(String why) {
    return with().status(Status.DISTURBED).reason(why).disturbedBy(DisturbedBy.CONDITIONS).build();
  }

  /** Returns whether it is marked only because its code was not fully compiled. */
  public boolean cold() {
    return status == Status.DISTURBED && disturbedBy == DisturbedBy.COMPILER;
  }

  /**
   * Returns whether it ran under the conditions of its block. A burst of the JIT compiler is noise
   * of one JVM that hits all builds alike, so comparisons use such values while they are a
   * minority.
   */
  public boolean comparable() {
    return status == Status.OK || cold();
  }

  /** Returns whether its log has an adapter. */
  public boolean ofThirdParty() {
    return knobs.value(RIVAL).isPresent() || knobs.value(CODE_VERSION).isPresent();
  }

  /** Returns the reason for a status other than {@link Status#OK}, or null. */
  public String why() {
    return skipped != null ? skipped : reason;
  }

  /** Groups observations by point and arm, in the order of their first observation. */
  public static List<List<Observation>> byRow(List<Observation> all) {
    return List.copyOf(Groups.by(all, it -> Arrays.<Object>asList(it.point, it.arm)).values());
  }

  private static SortedMap<String, Double> checked(Map<String, Double> metrics) {
    SortedMap<String, Double> copy = new TreeMap<>(metrics == null ? Map.of() : metrics);
    copy.forEach((name, value) -> {
      Checks.fieldName(name);
      Checks.finite(name, Checks.present(name, value));
    });
    return Collections.unmodifiableSortedMap(copy);
  }

  private static void checkReasons(Status status, String reason, String skipped) {
    boolean needsReason = status != Status.OK && status != Status.SKIPPED;
    if (needsReason != (reason != null) || (status == Status.SKIPPED) != (skipped != null)) {
      throw new IllegalArgumentException(
          "reason=%s and skipped=%s are not valid for status %s"
              .formatted(reason, skipped, status.label()));
    }
  }

  private static void checkMeasurements(Status status, long durationNs, boolean measured) {
    boolean needsMeasurements = status != Status.FAILED && status != Status.SKIPPED;
    if (needsMeasurements && (!measured || durationNs == 0)) {
      throw new IllegalArgumentException(
          "status " + status.label() + " requires durationNs, and either commits or metrics");
    }
    if (status == Status.SKIPPED && measured) {
      throw new IllegalArgumentException("a skipped observation must have no commits or metrics");
    }
  }

  /** Returns the response times of an open-loop load; none if it failed. */
  public Latency response() {
    Long p999Ns = ns(Metric.RESPONSE_P999_NS);
    return new Latency(
        ns(Metric.RESPONSE_P50_NS),
        ns(Metric.RESPONSE_P90_NS),
        ns(Metric.RESPONSE_P95_NS),
        ns(Metric.RESPONSE_P99_NS),
        p999Ns,
        ns(Metric.RESPONSE_MAX_NS),
        p999Ns == null ? "too few values" : null);
  }

  private Long ns(Metric metric) {
    Double value = metrics.get(metric.label());
    return value == null ? null : value.longValue();
  }
}
