package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.load.LoadSubjects;
import org.ackmark.bench.machine.WriteCaps;
import org.ackmark.bench.measure.SampleCosts;
import org.ackmark.bench.measure.TrialResult;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.Breakdown;
import org.ackmark.results.Cost;
import org.ackmark.results.Latency;
import org.ackmark.results.Limit.Cause;
import org.ackmark.results.Metric;
import org.ackmark.results.Readings;
import org.junit.jupiter.api.Test;

class ClosedLoopBottleneckTest {
  private static final long SECOND_NS = 1_000_000_000;
  private static final ClosedLoopBottleneck FREE =
      new ClosedLoopBottleneck(2, null, new WriteCaps(null, null), false, false);

  /** 5,000 commits a second, each with its own sync and a third of a processor in all. */
  private static final Cost LONE =
      SampleCosts.withUsage(
          SampleCosts.with(
              SampleCosts.of(5_000, SECOND_NS, 5_000, 5_000, 5_320_000), 1.0, null, null),
          5_120.0,
          66_000.0);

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
    Map<Metric, Double> metrics =
        Map.of(
            Metric.ACTIVE_NS,
            1e9,
            Metric.LOST_CPU_PERCENT,
            lostPercent,
            Metric.THROTTLED_NS,
            throttledNs);
    return limit
        .of(
            log,
            cost,
            new TrialResult(
                null, new Readings(metrics), Latency.none(), null, List.of(), Breakdown.NONE),
            syncNs,
            50_000L)
        .cause();
  }

  @Test
  void shouldNameTheSyncTimeOnlyIfTheProbedSyncsFillTheTime() {
    assertEquals(Cause.SYNC_TIME, cause(FREE, "sync", LONE, 180_000.0));
    assertEquals(Cause.UNKNOWN, cause(FREE, "sync", LONE, 50_000.0));
  }

  @Test
  void shouldNameTheProcessorOfALogThatNeverSyncs() {
    Cost cost =
        SampleCosts.withUsage(
            SampleCosts.of(500_000, SECOND_NS, 500_000, 0, 532_000_000), null, 2_000.0);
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
