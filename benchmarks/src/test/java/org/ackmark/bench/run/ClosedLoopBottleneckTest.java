package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.jmh.ForkMetric;
import org.ackmark.bench.load.LoadSubjects;
import org.ackmark.bench.machine.WriteCaps;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.Cost;
import org.ackmark.results.Limit.Cause;
import org.junit.jupiter.api.Test;

class ClosedLoopBottleneckTest {
  private static final long SECOND_NS = 1_000_000_000;
  private static final ClosedLoopBottleneck FREE =
      new ClosedLoopBottleneck(2, null, new WriteCaps(null, null), false, false);

  /** 5,000 commits a second, each with its own sync and a third of a processor in all. */
  private static final Cost LONE =
      Cost.of(5_000, SECOND_NS, 5_000, 5_000, 5_320_000)
          .with(1.0, null, null)
          .withUsage(5_120.0, 66_000.0);

  private static Cause cause(ClosedLoopBottleneck limit, String variant, Cost cost, Double syncNs) {
    return cause(limit, variant, cost, syncNs, 0, 0);
  }

  private static Cause cause(
      ClosedLoopBottleneck limit,
      String variant,
      Cost cost,
      Double syncNs,
      double lostPercent,
      double throttledNs) {
    LogSpec log =
        LoadSubjects.named(List.of(variant), List.of(), List.of(), List.of(), Optional.empty())
            .getFirst();
    Map<ForkMetric, Double> metrics =
        Map.of(
            ForkMetric.ACTIVE_NS,
            1e9,
            ForkMetric.LOST_CPU_PERCENT,
            lostPercent,
            ForkMetric.THROTTLED_NS,
            throttledNs);
    return limit.of(log, cost, new ForkResult(metrics, 1, null, null), syncNs, 50_000L).cause();
  }

  @Test
  void shouldNameTheSyncTimeOnlyIfTheProbedSyncsFillTheTime() {
    assertEquals(Cause.SYNC_TIME, cause(FREE, "sync", LONE, 180_000.0));
    assertEquals(Cause.UNKNOWN, cause(FREE, "sync", LONE, 50_000.0));
  }

  @Test
  void shouldNameTheProcessorOfALogThatNeverSyncs() {
    Cost cost = Cost.of(500_000, SECOND_NS, 500_000, 0, 532_000_000).withUsage(null, 2_000.0);
    assertEquals(Cause.PROCESSOR, cause(FREE, "buffered", cost, null));
    assertEquals(Cause.UNKNOWN, cause(FREE, "group", cost, null), "its syncs were not seen");
  }

  @Test
  void shouldNameWhatTheControlGroupWithholds() {
    ClosedLoopBottleneck limited =
        new ClosedLoopBottleneck(2, 0.5, new WriteCaps(10_000L, null), false, false);
    assertEquals(Cause.OPERATION_CAP, cause(limited, "sync", LONE, 50_000.0));
    assertEquals(Cause.CPU_QUOTA, cause(limited, "sync", LONE, 50_000.0, 40, 4e8));
    assertEquals(Cause.PAUSED_MACHINE, cause(limited, "sync", LONE, 50_000.0, 40, 0));
  }
}
