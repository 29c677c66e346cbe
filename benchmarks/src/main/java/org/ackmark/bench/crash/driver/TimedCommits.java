package org.ackmark.bench.crash.driver;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ObservationBuilder;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.store.latency.LatencyHistogram;

/**
 * The operations that a driver acknowledged in a measured time, which runs from one acknowledgement
 * to another.
 *
 * @param latencies one value for each operation that was acknowledged after the time began
 * @param maxInFlight the largest number of operations that were in flight at a time
 */
public record TimedCommits(
    Instant startedAt, long tookNs, LatencyHistogram latencies, int maxInFlight) {
  /** Returns the throughput; not a number if only one operation was acknowledged. */
  public double perSecond() {
    return tookNs == 0 ? Double.NaN : latencies.count() * 1e9 / tookNs;
  }

  /** Returns at least one block as a single one. */
  public static TimedCommits sum(List<TimedCommits> blocks) {
    return new TimedCommits(
        blocks.getFirst().startedAt,
        blocks.stream().mapToLong(TimedCommits::tookNs).sum(),
        LatencyHistogram.merged(blocks.stream().map(TimedCommits::latencies).toList()),
        blocks.stream().mapToInt(TimedCommits::maxInFlight).max().orElseThrow());
  }

  static Point point(Driver driver, int writers) {
    return new Point(
        "commit",
        driver.label(),
        driver.promise().guarantee(),
        writers,
        ThreadKind.PLATFORM,
        0,
        Parameters.none());
  }

  /** Returns the loss window of its promise, which a later run must keep. */
  static Parameters knobs(Driver driver) {
    return driver.promise().guarantee() == Guarantee.POWER_LOSS
        ? Parameters.none()
        : Parameters.of(Map.of(CrashedLog.LOSS_WINDOW, driver.promise().window().knob()));
  }

  /** Returns the only observation of a driver, with a writer for each operation in flight. */
  Observation observation(Driver driver) {
    return observation(Observation.of(point(driver, maxInFlight), 0, 0).knobs(knobs(driver)));
  }

  Observation observation(ObservationBuilder builder) {
    builder.time(startedAt, tookNs);
    if (tookNs == 0) {
      return builder.failed(
          "the driver acknowledged only one operation, too few to measure throughput");
    }
    return builder
        .cost(Cost.counted(latencies.count(), perSecond(), null))
        .latency(latencies.latency())
        .ok();
  }
}
