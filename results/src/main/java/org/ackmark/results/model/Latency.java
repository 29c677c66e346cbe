package org.ackmark.results.model;

import java.util.Arrays;
import java.util.Objects;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Percentiles of a latency distribution, in nanoseconds. A percentile is absent if there are too
 * few samples to estimate it, and {@code percentilesSkipped} then gives the reason.
 *
 * @param p50Ns the median
 * @param p90Ns the 90th percentile; absent before schema 1.3
 * @param p95Ns the 95th percentile; absent before schema 1.3
 * @param p99Ns the 99th percentile
 * @param p999Ns the 99.9th percentile
 * @param maxNs the maximum
 * @param percentilesSkipped why a percentile is absent; absent if none is
 */
public record Latency(
    Long p50Ns,
    Long p90Ns,
    Long p95Ns,
    Long p99Ns,
    Long p999Ns,
    Long maxNs,
    String percentilesSkipped) {
  private static final Latency NONE = new Latency(null, null, null, null, null);

  public Latency {
    Checks.atLeast(0, "p50Ns", p50Ns);
    long[] present = present(p50Ns, p90Ns, p95Ns, p99Ns, p999Ns, maxNs);
    if (!Arrays.equals(present, LongStream.of(present).sorted().toArray())) {
      throw new IllegalArgumentException(
          "p50Ns, p90Ns, p95Ns, p99Ns, p999Ns and maxNs must not decrease");
    }
    // Older runs lack p90 and p95 without saying why.
    boolean partial = present.length > 0 && present(p50Ns, p99Ns, p999Ns, maxNs).length < 4;
    if (partial && percentilesSkipped == null) {
      throw new IllegalArgumentException(
          "percentilesSkipped is required when a percentile is absent");
    }
  }

  /** Creates a distribution whose p90 and p95 are not known. */
  public Latency(Long p50Ns, Long p99Ns, Long p999Ns, Long maxNs, String percentilesSkipped) {
    this(p50Ns, null, null, p99Ns, p999Ns, maxNs, percentilesSkipped);
  }

  public static Latency none() {
    return NONE;
  }

  /** Returns the highest of the maxima; null if none was measured. */
  public static Long longestNs(Stream<Latency> parts) {
    return parts.map(Latency::maxNs).filter(Objects::nonNull).max(Long::compare).orElse(null);
  }

  /** Returns this distribution with every time multiplied by {@code factor}. */
  public Latency times(double factor) {
    return new Latency(
        times(p50Ns, factor),
        times(p90Ns, factor),
        times(p95Ns, factor),
        times(p99Ns, factor),
        times(p999Ns, factor),
        times(maxNs, factor),
        percentilesSkipped);
  }

  private static Long times(Long ns, double factor) {
    return ns == null ? null : Long.valueOf(Math.round(ns * factor));
  }

  private static long[] present(Long... values) {
    return Stream.of(values).filter(Objects::nonNull).mapToLong(Long::longValue).toArray();
  }
}
