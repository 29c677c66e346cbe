package org.ackmark.bench.jmh;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.ackmark.bench.measure.Assignment;
import org.ackmark.bench.measure.Sample;
import org.ackmark.bench.process.JvmAssignment;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Readings;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.results.store.latency.Timing;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.ScalarResult;
import org.openjdk.jmh.runner.IterationType;

/**
 * JMH profiler that reports Ackmark's metrics as secondary results and writes the latency histogram
 * files. To use it by hand: {@code ackmark jmh LogBenchmark -prof
 * org.ackmark.bench.jmh.MeterProfiler}.
 */
public final class MeterProfiler implements InternalProfiler {
  /** Static because JMH's profilers can't access a benchmark's state. */
  private static final AtomicReference<Sample> LAST = new AtomicReference<>();

  private static final AtomicReference<Long> MEMORY_BYTES = new AtomicReference<>();

  static void offerMemory(long bytes) {
    MEMORY_BYTES.set(bytes);
  }

  static void offer(Sample sample) {
    LAST.set(sample);
  }

  @Override
  public String getDescription() {
    return "Ackmark log metrics: syncs, writes, bytes and latency percentiles";
  }

  @Override
  public void beforeIteration(BenchmarkParams benchmark, IterationParams params) {
    // the benchmark's state begins the iteration after opening its log
  }

  @Override
  public Collection<? extends Result<?>> afterIteration(
      BenchmarkParams benchmark, IterationParams params, IterationResult result) {
    Sample measured = LAST.getAndSet(null);
    if (measured == null) {
      return results(new Readings().put(Metric.MEMORY_BYTES, MEMORY_BYTES.getAndSet(null)));
    }
    if (params.getType() == IterationType.MEASUREMENT) {
      writeFiles(measured);
    }
    LatencyHistogram times = measured.times(Timing.SERVICE);
    Latency latency = times.latency();
    return results(
        measured
            .readings()
            .put(Metric.P50_NS, latency.p50Ns())
            .put(Metric.P99_NS, latency.p99Ns())
            .put(Metric.CLIENT_P99_NS, times.clientP99Ns())
            .put(Metric.P999_NS, latency.p999Ns())
            .put(Metric.MAX_NS, latency.maxNs()));
  }

  private static List<ScalarResult> results(Readings readings) {
    return readings.values().keySet().stream()
        .map(it -> new ScalarResult(it.label(), readings.get(it), it.unit(), AggregationPolicy.AVG))
        .toList();
  }

  private static void writeFiles(Sample measured) {
    JvmAssignment.given(Assignment.class)
        .ifPresent(assignment -> {
          assignment.log().writeHistograms(measured.intervals());
          assignment.leave(new Assignment.Details(measured.hosts(), measured.breakdown()));
        });
  }
}
