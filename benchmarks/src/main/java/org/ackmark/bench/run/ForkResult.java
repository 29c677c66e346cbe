package org.ackmark.bench.run;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.ackmark.bench.jmh.ForkMetric;
import org.ackmark.bench.measure.WarmUpStats;
import org.ackmark.results.HostUse;
import org.ackmark.results.Quantities;

/**
 * The result of one JMH run in a benchmark JVM.
 *
 * @param metrics the metrics that Ackmark collected; empty if the run failed, or if this benchmark
 *     collects none
 * @param score JMH's primary score, which is the elapsed time for a single-shot benchmark
 * @param failure the reason why the run failed; null if it succeeded
 * @param remark a description of a problem inside the JVM that disturbed the measurement; null if
 *     there was none
 * @param hosts what each host did; empty on one machine
 */
record ForkResult(
    Map<ForkMetric, Double> metrics,
    double score,
    String failure,
    String remark,
    List<HostUse> hosts) {
  /** A shorter window sees a burst, not the device. */
  private static final long MIN_WINDOW_NS = 200_000_000;

  ForkResult(Map<ForkMetric, Double> metrics, double score, String failure, String remark) {
    this(metrics, score, failure, remark, List.of());
  }

  /** Returns a copy with these rows, which is disturbed if a host was lost. */
  ForkResult with(List<HostUse> rows) {
    return new ForkResult(metrics, score, failure, HostUse.problems(rows).orElse(remark), rows);
  }

  static ForkResult failed(String why) {
    return new ForkResult(Map.of(), 0, why, null);
  }

  /** Returns a copy with this warning about a disturbance, unless it already has one. */
  ForkResult disturbedBy(String what) {
    return new ForkResult(metrics, score, failure, remark == null ? what : remark, hosts);
  }

  /** Returns a copy that is disturbed if the byte limit left little of the planned window. */
  ForkResult markedIfShort(long plannedNs) {
    long activeNs = count(ForkMetric.ACTIVE_NS);
    return count(ForkMetric.ENDED_AT_BYTES) == 1
            && activeNs < Math.min(MIN_WINDOW_NS, plannedNs / 2)
        ? disturbedBy(
            "the measurement reached its byte limit after only %s; raise observation.bytes"
                .formatted(Quantities.time(activeNs)))
        : this;
  }

  /** Returns a copy without the disk's counts of syncs. */
  ForkResult withoutDeviceSyncs() {
    Map<ForkMetric, Double> rest = new HashMap<>(metrics);
    rest.keySet().removeAll(Set.of(ForkMetric.DEVICE_SYNCS, ForkMetric.LONE_SYNCED_SHARE));
    return new ForkResult(rest, score, failure, remark, hosts);
  }

  /** Returns the evidence about the JIT compiler; empty for a single shot, or an older build. */
  Optional<WarmUpStats> warmth() {
    return metrics.containsKey(ForkMetric.WARM_UP_NS)
        ? Optional.of(
            new WarmUpStats(
                metrics.get(ForkMetric.COMPILER_CORES),
                count(ForkMetric.WARM_UP_NS),
                count(ForkMetric.WARM_UP_COMMITS),
                count(ForkMetric.WARM_UP_CUT_SHORT) == 1,
                metrics.get(ForkMetric.READ_BYTES_PER_SECOND)))
        : Optional.empty();
  }

  /** Returns a count; 0 if it is not known. */
  long count(ForkMetric metric) {
    return Math.round(metrics.getOrDefault(metric, 0.0));
  }
}
