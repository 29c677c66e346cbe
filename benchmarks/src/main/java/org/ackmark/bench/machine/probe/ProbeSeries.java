package org.ackmark.bench.machine.probe;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import org.ackmark.results.model.ProbePoint;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.results.store.latency.PackedHistogram;

/**
 * The results of a long-running disk probe ({@link SustainedProbe}) as a time series. Immutable.
 *
 * @param intervals the results for each time interval; never empty
 */
public record ProbeSeries(List<Interval> intervals) {
  /** Drift is taken between this many parts of a range, as between the rounds of a short probe. */
  private static final int DRIFT_PARTS = 6;

  /**
   * One interval, with times since the start of the probe.
   *
   * @param samples one for each setting of the plan, in its order
   */
  public record Interval(long fromNs, long toNs, List<Sample> samples) {
    public Interval {
      samples = List.copyOf(samples);
    }
  }

  /** The writes of one setting in one interval. */
  public record Sample(ProbePoint point, Slice writes, PackedHistogram latencies) {}

  public ProbeSeries {
    intervals = List.copyOf(intervals);
  }

  public int size() {
    return intervals.size();
  }

  /** Returns the intervals from {@code from} up to, but without, {@code to}. */
  public ProbeSeries range(int from, int to) {
    return new ProbeSeries(intervals.subList(from, to));
  }

  /** Returns the operations per second of each interval, for each setting that was measured. */
  public List<double[]> rates() {
    return settings().filter(i -> skipped(samples(i)).isEmpty()).mapToObj(this::rates).toList();
  }

  private double[] rates(int setting) {
    return samples(setting).stream().mapToDouble(each -> each.writes().opsPerSecond()).toArray();
  }

  /** Returns all intervals taken together. */
  public ProbeResult result() {
    return new ProbeResult(settings().mapToObj(i -> point(samples(i))).toList(), driftPercent());
  }

  private IntStream settings() {
    return IntStream.range(0, intervals.getFirst().samples().size());
  }

  private List<Sample> samples(int setting) {
    return intervals.stream().map(interval -> interval.samples().get(setting)).toList();
  }

  private static List<ProbePoint> skipped(List<Sample> samples) {
    return samples.stream().map(Sample::point).filter(point -> point.skipped() != null).toList();
  }

  private static ProbePoint point(List<Sample> samples) {
    if (!skipped(samples).isEmpty()) {
      return skipped(samples).getFirst();
    }
    LatencyHistogram latencies = new LatencyHistogram();
    samples.forEach(sample -> sample.latencies().addTo(latencies));
    ProbePoint first = samples.getFirst().point();
    return ProbePoint.measured(
        first.method(),
        first.sizeBytes(),
        first.queueDepth(),
        writes(samples).opsPerSecond(),
        latencies.latency(),
        flushesPerSync(samples));
  }

  private static Slice writes(List<Sample> samples) {
    return samples.stream().map(Sample::writes).reduce(new Slice(0, 0), Slice::plus);
  }

  private static Double flushesPerSync(List<Sample> samples) {
    double flushes = 0;
    for (Sample sample : samples) {
      Double each = sample.point().deviceFlushesPerSync();
      if (each == null) {
        return null;
      }
      flushes += each * sample.writes().operations();
    }
    return flushes / writes(samples).operations();
  }

  private OptionalDouble driftPercent() {
    List<Sample> samples = samples(0);
    int parts = Math.min(DRIFT_PARTS, size());
    if (parts < 2 || !skipped(samples).isEmpty()) {
      return OptionalDouble.empty();
    }
    DoubleSummaryStatistics meansNs =
        IntStream.range(0, parts)
            .mapToObj(i -> samples.subList(i * size() / parts, (i + 1) * size() / parts))
            .mapToDouble(part -> writes(part).meanNs())
            .summaryStatistics();
    return OptionalDouble.of(100 * (meansNs.getMax() / meansNs.getMin() - 1));
  }
}
