package org.ackmark.bench.measure;

import java.util.Map;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Readings;

/** Makes up costs for tests. */
public final class SampleCosts {
  private SampleCosts() {}

  public static Cost of(long commits, long durationNs, long writes, long syncs, long bytes) {
    Readings counts =
        new Readings()
            .put(Metric.COMMITS, commits)
            .put(Metric.ACTIVE_NS, durationNs)
            .put(Metric.WRITES, writes)
            .put(Metric.SYNCS, syncs)
            .put(Metric.WRITTEN_BYTES, bytes);
    return counts.withRatios().cost();
  }

  public static Cost with(Cost cost, Double flushesPerSync, Double efficiency, Double allocated) {
    return Cost.of(
        cost.commits(),
        readings(cost)
                .put(Metric.DEVICE_FLUSHES_PER_SYNC, flushesPerSync)
                .put(Metric.EFFICIENCY, efficiency)
                .put(Metric.ALLOCATED_BYTES_PER_COMMIT, allocated)
            ::get);
  }

  public static Cost withUsage(Cost cost, Double deviceBytes, Double cpuNs) {
    return Cost.of(
        cost.commits(),
        readings(cost)
                .put(Metric.DEVICE_BYTES_PER_COMMIT, deviceBytes)
                .put(Metric.CPU_NS_PER_COMMIT, cpuNs)
            ::get);
  }

  private static Readings readings(Cost cost) {
    Readings all = new Readings();
    for (Metric metric : Metric.values()) {
      metric.of(cost, Latency.none(), Map.of()).ifPresent(value -> all.put(metric, value));
    }
    return all;
  }
}
