package org.ackmark.bench.jmh;

import java.util.EnumMap;
import java.util.Map;
import org.ackmark.bench.measure.Sample;
import org.ackmark.results.Latency;
import org.ackmark.results.latency.Timing;

/**
 * Converts the results of a benchmark iteration to named numbers, the only form in which JMH can
 * report them.
 */
record SampleMetrics(Sample sample) {
  /** Returns the results as named numbers; unknown ones are absent. */
  Map<ForkMetric, Double> metrics() {
    Map<ForkMetric, Double> metrics = new EnumMap<>(ForkMetric.class);
    long agoNs = System.nanoTime() - sample.work().startNs();
    put(metrics, ForkMetric.STARTED_AT_MS, System.currentTimeMillis() - agoNs / 1_000_000);
    put(metrics, ForkMetric.COMMITS, sample.work().commits());
    put(metrics, ForkMetric.OPERATIONS, sample.work().operations());
    put(metrics, ForkMetric.ACTIVE_NS, sample.work().activeNs());
    put(metrics, ForkMetric.ENDED_AT_BYTES, sample.endedAtBytes() ? 1 : 0);
    put(metrics, ForkMetric.LOST_CPU_PERCENT, sample.lostCpuPercent());
    put(metrics, ForkMetric.CPU_COMPETITION_PERCENT, sample.competitionPercent());
    put(metrics, ForkMetric.THROTTLED_NS, sample.throttledNs());
    sample.deviceFlushes().ifPresent(count -> put(metrics, ForkMetric.DEVICE_FLUSHES, count));
    sample.deviceSyncs().ifPresent(count -> put(metrics, ForkMetric.DEVICE_SYNCS, count));
    put(metrics, ForkMetric.LONE_SYNCED_SHARE, sample.loneSyncedShare());
    Latency latency = sample.times(Timing.SERVICE).latency();
    put(metrics, ForkMetric.P50_NS, latency.p50Ns());
    put(metrics, ForkMetric.P99_NS, latency.p99Ns());
    put(metrics, ForkMetric.P999_NS, latency.p999Ns());
    put(metrics, ForkMetric.MAX_NS, latency.maxNs());
    putCosts(metrics, sample.work().commits());
    putReplicated(metrics);
    put(metrics, ForkMetric.COMPILER_CORES, sample.warmth().compilerCores());
    put(metrics, ForkMetric.WARM_UP_NS, sample.warmth().warmUpNs());
    put(metrics, ForkMetric.WARM_UP_COMMITS, sample.warmth().warmUpCommits());
    put(metrics, ForkMetric.WARM_UP_CUT_SHORT, sample.warmth().cutShort() ? 1 : 0);
    put(metrics, ForkMetric.READ_BYTES_PER_SECOND, sample.warmth().readBytesPerSecond());
    return metrics;
  }

  private void putCosts(Map<ForkMetric, Double> metrics, long commits) {
    put(metrics, ForkMetric.ALLOCATED_BYTES, sample.allocatedBytes());
    putEach(metrics, ForkMetric.ALLOCATED_BYTES_PER_COMMIT, sample.allocatedBytes(), commits);
    put(metrics, ForkMetric.DEVICE_BYTES_PER_COMMIT, sample.usage().deviceBytesPer(commits));
    put(metrics, ForkMetric.CPU_NS_PER_COMMIT, sample.usage().cpuNsPer(commits));
    if (sample.counters() != null) {
      put(metrics, ForkMetric.WRITES, sample.counters().writes());
      put(metrics, ForkMetric.SYNCS, sample.counters().syncs());
      put(metrics, ForkMetric.WRITTEN_BYTES, sample.counters().writtenBytes());
      putEach(metrics, ForkMetric.WRITES_PER_COMMIT, sample.counters().writes(), commits);
      putEach(metrics, ForkMetric.SYNCS_PER_COMMIT, sample.counters().syncs(), commits);
      putEach(metrics, ForkMetric.BYTES_PER_COMMIT, sample.counters().writtenBytes(), commits);
    }
  }

  private void putReplicated(Map<ForkMetric, Double> metrics) {
    if (sample.requests() > 0) {
      long operations = sample.work().commits() + sample.work().operations();
      putEach(metrics, ForkMetric.REQUESTS_PER_OPERATION, sample.requests(), operations);
    }
    if (sample.wireBytes() > 0) {
      putEach(
          metrics, ForkMetric.WIRE_BYTES_PER_COMMIT, sample.wireBytes(), sample.work().commits());
    }
    if (sample.forecast() != null) {
      put(metrics, ForkMetric.PREDICTED_P50_NS, sample.forecast().p50Ns());
      put(metrics, ForkMetric.PREDICTED_P99_NS, sample.forecast().p99Ns());
      put(metrics, ForkMetric.NETWORK_P50_NS, sample.forecast().networkP50Ns());
      put(metrics, ForkMetric.SYNC_P50_NS, sample.forecast().syncP50Ns());
    }
    put(metrics, ForkMetric.CLIENT_CPU_PERCENT, sample.clientCpuPercent());
    if (sample.outage() != null) {
      sample.outage().faultAtNs().ifPresent(ns -> put(metrics, ForkMetric.FAULT_AT_NS, ns));
      sample.outage().backAtNs().ifPresent(ns -> put(metrics, ForkMetric.BACK_AT_NS, ns));
    }
  }

  private static void put(Map<ForkMetric, Double> metrics, ForkMetric metric, Number value) {
    if (value != null) {
      metrics.put(metric, value.doubleValue());
    }
  }

  private static void putEach(
      Map<ForkMetric, Double> metrics, ForkMetric metric, long value, long operations) {
    if (operations > 0) {
      metrics.put(metric, (double) value / operations);
    }
  }
}
