package org.ackmark.bench.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import org.ackmark.bench.machine.WriteCaps;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.model.Conditions;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Limit.Cause;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;

/** Each test changes one thing about 5,000 commits a second, each with its own sync. */
class ClosedLoopBottleneckTest {
  private WriteCaps caps = new WriteCaps(null, null);
  private double syncNs = 180_000;
  private double cpuNs = 66_000;
  private double lostPercent;
  private double throttledCores;

  private Cause cause() {
    Point point =
        new Point(
            "commit",
            "sync",
            Guarantee.POWER_LOSS,
            1,
            ThreadKind.PLATFORM,
            1024,
            Parameters.none());
    Observation window =
        Observation.of(point, 0, 0)
            .time(Instant.EPOCH, 1_000_000_000)
            .cost(new Cost(5_000L, 5_000.0, 1.0, 1.0, 1_064.0, 1.0, null, null, 5_120.0, cpuNs))
            .conditions(new Conditions(null, null, lostPercent))
            .metric(Metric.CORES, 2)
            .metric(Metric.SPARE_CORES, 2 - 5_000 * cpuNs / 1e9)
            .metric(Metric.SYNC_SHARE, 5_000 * syncNs / 1e9)
            .metric(Metric.MEAN_SYNC_NS, syncNs)
            .metric(Metric.THROTTLED_CORES, throttledCores)
            .ok();
    return new ClosedLoopBottleneck(2, null, caps, false)
        .of(LogSpec.of(WalOptions.of(Variant.SYNC)), window)
        .cause();
  }

  @Test
  void shouldNameTheSyncTimeOnlyIfTheSyncsFillTheTime() {
    assertEquals(Cause.SYNC_TIME, cause());
    syncNs = 20_000;
    cpuNs = 20_000;
    assertEquals(Cause.UNKNOWN, cause());
  }

  @Test
  void shouldNameWhatTheControlGroupWithholds() {
    caps = new WriteCaps(10_000L, null);
    assertEquals(Cause.OPERATION_CAP, cause());
    lostPercent = 40;
    assertEquals(Cause.PAUSED_MACHINE, cause());
    throttledCores = 0.4;
    assertEquals(Cause.CPU_QUOTA, cause());
  }

  @Test
  void shouldNotBlameStealForALogThatHardlyUsesTheCpu() {
    lostPercent = 40;
    cpuNs = 10_000;
    assertEquals(Cause.SYNC_TIME, cause());
  }
}
