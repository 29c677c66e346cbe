package org.ackmark.bench.jmh;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.ackmark.bench.machine.Usage;
import org.ackmark.bench.replicas.Forecast;
import org.ackmark.bench.replicas.Outage;
import org.ackmark.results.Latency;
import org.ackmark.results.latency.LatencyInterval;
import org.ackmark.results.latency.Timing;
import org.ackmark.wal.WalCounters;

/**
 * The results of an iteration.
 *
 * @param counters counts of the log; null if a replica did not report them
 * @param requests number of requests to replicas; 0 if not counted
 * @param lostCpuPercent share of the requested processor time that other processes used; null if
 *     not known
 * @param throttledNs processor time that a quota withheld
 * @param forecast the prediction for a commit; null if there is none
 * @param outage the fault of a replica; null if there was none
 */
record MeasuredIteration(
    WorkInterval stretch,
    WalCounters counters,
    long requests,
    OptionalLong deviceFlushes,
    Usage usage,
    long allocatedBytes,
    boolean endedAtBytes,
    List<LatencyInterval> intervals,
    Double lostCpuPercent,
    long throttledNs,
    Forecast forecast,
    Outage outage) {
  /** Returns the results as named numbers; unknown ones are absent. */
  Map<Figure, Double> figures() {
    Map<Figure, Double> figures = new EnumMap<>(Figure.class);
    long agoNs = System.nanoTime() - stretch.startNs();
    put(figures, Figure.STARTED_AT_MS, System.currentTimeMillis() - agoNs / 1_000_000);
    put(figures, Figure.COMMITS, stretch.commits());
    put(figures, Figure.OPERATIONS, stretch.operations());
    put(figures, Figure.ACTIVE_NS, stretch.activeNs());
    put(figures, Figure.ENDED_AT_BYTES, endedAtBytes ? 1 : 0);
    put(figures, Figure.LOST_CPU_PERCENT, lostCpuPercent);
    put(figures, Figure.THROTTLED_NS, throttledNs);
    deviceFlushes.ifPresent(count -> put(figures, Figure.DEVICE_FLUSHES, count));
    Latency latency = LatencyInterval.merged(intervals, Timing.SERVICE).latency();
    put(figures, Figure.P50_NS, latency.p50Ns());
    put(figures, Figure.P99_NS, latency.p99Ns());
    put(figures, Figure.P999_NS, latency.p999Ns());
    put(figures, Figure.MAX_NS, latency.maxNs());
    putCosts(figures, stretch.commits());
    putReplicated(figures);
    return figures;
  }

  private void putCosts(Map<Figure, Double> figures, long commits) {
    put(figures, Figure.ALLOCATED_BYTES, allocatedBytes);
    putEach(figures, Figure.ALLOCATED_BYTES_PER_COMMIT, allocatedBytes, commits);
    put(figures, Figure.DEVICE_BYTES_PER_COMMIT, usage.deviceBytesPer(commits));
    put(figures, Figure.CPU_NS_PER_COMMIT, usage.cpuNsPer(commits));
    if (counters != null) {
      put(figures, Figure.WRITES, counters.writes());
      put(figures, Figure.SYNCS, counters.syncs());
      put(figures, Figure.WRITTEN_BYTES, counters.writtenBytes());
      putEach(figures, Figure.WRITES_PER_COMMIT, counters.writes(), commits);
      putEach(figures, Figure.SYNCS_PER_COMMIT, counters.syncs(), commits);
      putEach(figures, Figure.BYTES_PER_COMMIT, counters.writtenBytes(), commits);
    }
  }

  private void putReplicated(Map<Figure, Double> figures) {
    if (requests > 0) {
      long operations = stretch.commits() + stretch.operations();
      putEach(figures, Figure.REQUESTS_PER_OPERATION, requests, operations);
    }
    if (forecast != null) {
      put(figures, Figure.PREDICTED_P50_NS, forecast.p50Ns());
      put(figures, Figure.PREDICTED_P99_NS, forecast.p99Ns());
      put(figures, Figure.NETWORK_P50_NS, forecast.networkP50Ns());
      put(figures, Figure.SYNC_P50_NS, forecast.syncP50Ns());
    }
    if (outage != null) {
      outage.faultAtNs().ifPresent(ns -> put(figures, Figure.FAULT_AT_NS, ns));
      outage.backAtNs().ifPresent(ns -> put(figures, Figure.BACK_AT_NS, ns));
    }
  }

  private static void put(Map<Figure, Double> figures, Figure figure, Number value) {
    if (value != null) {
      figures.put(figure, value.doubleValue());
    }
  }

  private static void putEach(
      Map<Figure, Double> figures, Figure figure, long value, long operations) {
    if (operations > 0) {
      figures.put(figure, (double) value / operations);
    }
  }
}
