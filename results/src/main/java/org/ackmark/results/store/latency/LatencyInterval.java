package org.ackmark.results.store.latency;

import java.time.Instant;
import java.util.List;

/**
 * The latencies of the operations that ended within one interval. The histogram is not copied, so
 * do not record into it afterwards.
 *
 * @param timing service time or response time
 * @param startedAt start of the interval; files store it to the millisecond
 */
public record LatencyInterval(
    Timing timing, Instant startedAt, Instant endedAt, LatencyHistogram histogram) {

  /** Merges the intervals of one {@link Timing} into one histogram. */
  public static LatencyHistogram merged(List<LatencyInterval> intervals, Timing timing) {
    return LatencyHistogram.merged(
        intervals.stream()
            .filter(interval -> interval.timing() == timing)
            .map(LatencyInterval::histogram)
            .toList());
  }
}
