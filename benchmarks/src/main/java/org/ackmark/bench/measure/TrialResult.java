package org.ackmark.bench.measure;

import java.util.List;
import java.util.Optional;
import org.ackmark.results.model.Breakdown;
import org.ackmark.results.model.HostUse;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Readings;

/**
 * What a measuring JVM reports of one trial, through JMH or as JSON.
 *
 * @param failure the reason why the trial failed; null if it succeeded
 * @param latency the times from submission to acknowledgement
 * @param remark a problem that disturbed the measurement; null if there was none
 * @param hosts what each host did; empty on one machine
 */
public record TrialResult(
    String failure,
    Readings readings,
    Latency latency,
    String remark,
    List<HostUse> hosts,
    Breakdown breakdown) {
  /** A shorter window sees a burst, not the device. */
  static final long MIN_WINDOW_NS = 200_000_000;

  public static TrialResult failed(String why) {
    return new TrialResult(why, new Readings(), Latency.none(), null, List.of(), Breakdown.NONE);
  }

  /** Returns a copy with this warning about a disturbance, unless it already has one. */
  public TrialResult disturbedBy(String what) {
    return new TrialResult(
        failure, readings, latency, remark == null ? what : remark, hosts, breakdown);
  }

  /** Returns a copy that is disturbed if the byte limit left little of the planned window. */
  public TrialResult markedIfShort(long plannedNs) {
    long activeNs = readings.count(Metric.ACTIVE_NS);
    return readings.count(Metric.ENDED_AT_BYTES) == 1
            && activeNs < Math.min(MIN_WINDOW_NS, plannedNs / 2)
        ? disturbedBy(
            "the measurement reached its byte limit after only %s; raise observation.bytes"
                .formatted(Quantities.time(activeNs)))
        : this;
  }

  /** Returns a failure if a trial that was to have a fault saw too little of it. */
  public TrialResult failedIfFaultIsMissing() {
    boolean seen =
        readings.has(Metric.BEFORE_FAULT_PER_SECOND)
            && readings.has(Metric.DURING_FAULT_PER_SECOND);
    return failure != null || seen
        ? this
        : failed(
            "the measurement ended too early to show the fault; raise observation."
                + (readings.count(Metric.ENDED_AT_BYTES) == 1 ? "bytes" : "time"));
  }

  /** Returns whether the trial gave the JIT compiler no work, although it ran often enough. */
  public boolean warmedUp() {
    double usedCores =
        readings.has(Metric.SPARE_CORES)
            ? readings.get(Metric.CORES) - readings.get(Metric.SPARE_CORES)
            : Double.POSITIVE_INFINITY;
    return warmth().filter(it -> it.warmedUp(usedCores)).isPresent();
  }

  /** Returns the evidence about the JIT compiler; empty for a single shot. */
  public Optional<WarmUpStats> warmth() {
    return WarmUpStats.of(readings);
  }
}
