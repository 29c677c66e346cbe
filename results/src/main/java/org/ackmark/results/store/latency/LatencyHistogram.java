package org.ackmark.results.store.latency;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Slo.Statistic;

/**
 * A latency histogram that covers 1 ns to 1 hour with 3 significant digits. A longer latency is
 * recorded as 1 hour and also counted separately, so that a stalled device appears in the results
 * instead of aborting the run. Each histogram uses about 270 kB of memory. Not thread-safe: use one
 * histogram per thread, and merge them with {@link #add}.
 */
public final class LatencyHistogram {
  /** The highest trackable time: one hour. */
  public static final long LONGEST_NS = 3_600_000_000_000L;

  static final int DIGITS = 3;

  private final Histogram histogram;
  private long clampedCount;

  public LatencyHistogram() {
    this(new Histogram(LONGEST_NS, DIGITS));
  }

  private LatencyHistogram(Histogram histogram) {
    this.histogram = histogram;
  }

  public static LatencyHistogram merged(List<LatencyHistogram> parts) {
    LatencyHistogram sum = new LatencyHistogram();
    parts.forEach(sum::add);
    return sum;
  }

  public void record(long ns) {
    record(ns, 1);
  }

  public void record(long ns, long count) {
    if (ns < 0 || count < 0) {
      throw new IllegalArgumentException("ns=" + ns + " count=" + count + ", must not be negative");
    }
    histogram.recordValueWithCount(Math.min(ns, LONGEST_NS), count);
    clampedCount += ns > LONGEST_NS ? count : 0;
  }

  public void add(LatencyHistogram other) {
    add(other.histogram, other.clampedCount);
  }

  void add(Histogram other, long clamped) {
    histogram.add(other);
    clampedCount += clamped;
  }

  public void reset() {
    histogram.reset();
    clampedCount = 0;
  }

  /** Takes over a histogram from a file, or copies it if it has another range or precision. */
  static LatencyHistogram ofRead(Histogram read) {
    if (read.getLowestDiscernibleValue() == 1
        && read.getHighestTrackableValue() == LONGEST_NS
        && read.getNumberOfSignificantValueDigits() == DIGITS
        && read.getMaxValue() <= LONGEST_NS) {
      return new LatencyHistogram(read);
    }
    LatencyHistogram copy = new LatencyHistogram();
    for (HistogramIterationValue value : read.recordedValues()) {
      copy.record(value.getValueIteratedTo(), value.getCountAtValueIteratedTo());
    }
    return copy;
  }

  public long count() {
    return histogram.getTotalCount();
  }

  /** Returns the number of values above {@code ns}, to 3 significant digits. */
  public long countAbove(long ns) {
    return count() - histogram.getCountBetweenValues(0, Math.min(ns, LONGEST_NS));
  }

  /** Like {@link #countAbove}, but only up to {@code toNs}. A negative start counts from zero. */
  public long countBetween(long aboveNs, long toNs) {
    long fromNs = aboveNs < 0 ? 0 : histogram.nextNonEquivalentValue(aboveNs);
    return histogram.getCountBetweenValues(fromNs, Math.min(toNs, LONGEST_NS));
  }

  /** Returns the number of values above one hour. */
  public long clampedCount() {
    return clampedCount;
  }

  /** Returns the maximum, to 3 significant digits; 0 if the histogram is empty. */
  public long maxNs() {
    return histogram.getMaxValue();
  }

  /**
   * Returns a quantile; empty if fewer than {@link Statistic#MIN_EXCEEDANCES} values lie beyond it.
   */
  public OptionalLong quantileNs(Statistic quantile) {
    return count() < quantile.minCount()
        ? OptionalLong.empty()
        : OptionalLong.of(histogram.getValueAtPercentile(quantile.percentile()));
  }

  /**
   * Returns the p99 of a closed loop, corrected for coordinated omission: each writer is taken to
   * send at its mean pace, also while it waits. Returns null if there are too few values for a p99.
   */
  public Long clientP99Ns() {
    return count() < Statistic.P99.minCount()
        ? null
        : (Long)
            histogram
                .copyCorrectedForCoordinatedOmission(Math.max(1, Math.round(histogram.getMean())))
                .getValueAtPercentile(Statistic.P99.percentile());
  }

  /** Returns the value at a quantile from 0 to 1; 0 if the histogram is empty. */
  public long nsOfShare(double share) {
    return histogram.getValueAtPercentile(100 * share);
  }

  /** Returns the maximum and the quantiles that have enough samples, with a note on the others. */
  public Latency latency() {
    return count() == 0
        ? Latency.none()
        : new Latency(
            boxed(Statistic.P50),
            boxed(Statistic.P90),
            boxed(Statistic.P95),
            boxed(Statistic.P99),
            boxed(Statistic.P999),
            maxNs(),
            missing());
  }

  Histogram histogram() {
    return histogram;
  }

  /** Returns the quantile in ns, or null if there are too few samples for it. */
  public Long boxed(Statistic quantile) {
    OptionalLong value = quantileNs(quantile);
    return value.isPresent() ? value.getAsLong() : null;
  }

  private String missing() {
    String names =
        Arrays.stream(Statistic.values())
            .filter(quantile -> count() < quantile.minCount())
            .map(q -> String.format(Locale.ROOT, "%s needs %,d", q.label(), q.minCount()))
            .collect(Collectors.joining(", "));
    return names.isEmpty() ? null : String.format(Locale.ROOT, "%,d values; %s", count(), names);
  }
}
