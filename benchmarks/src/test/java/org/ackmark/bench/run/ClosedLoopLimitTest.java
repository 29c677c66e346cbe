package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.ackmark.bench.env.WriteCaps;
import org.ackmark.results.Cost;
import org.ackmark.results.Limit.Cause;
import org.junit.jupiter.api.Test;

class ClosedLoopLimitTest {
  private static final long SECOND_NS = 1_000_000_000;
  private static final ClosedLoopLimit FREE =
      new ClosedLoopLimit(2, null, new WriteCaps(null, null), false);

  /** 5,000 commits a second, each with its own sync and a third of a processor in all. */
  private static final Cost LONE =
      Cost.of(5_000, SECOND_NS, 5_000, 5_000, 5_320_000)
          .with(1.0, null, null)
          .withUsage(5_120.0, 66_000.0);

  private static Cause cause(ClosedLoopLimit limit, Cost cost, double lostPercent, Double syncNs) {
    return limit.of(cost, SECOND_NS, lostPercent, syncNs, 50_000L).cause();
  }

  @Test
  void shouldNameTheSyncTimeOnlyIfTheProbedSyncsFillTheTime() {
    assertEquals(Cause.SYNC_TIME, cause(FREE, LONE, 0, 180_000.0));
    assertEquals(Cause.UNKNOWN, cause(FREE, LONE, 0, 50_000.0));
  }

  @Test
  void shouldNameTheProcessorOfALogThatNeverSyncs() {
    Cost cost = Cost.of(500_000, SECOND_NS, 500_000, 0, 532_000_000).withUsage(null, 2_000.0);
    assertEquals(Cause.PROCESSOR, cause(FREE, cost, 0, null));
  }

  @Test
  void shouldNameWhatTheControlGroupWithholds() {
    ClosedLoopLimit limited = new ClosedLoopLimit(2, 0.5, new WriteCaps(10_000L, null), false);
    assertEquals(Cause.OPERATION_CAP, cause(limited, LONE, 0, 50_000.0));
    assertEquals(Cause.CPU_QUOTA, cause(limited, LONE, 40, 50_000.0));
    assertEquals(Cause.PAUSED_MACHINE, cause(FREE, LONE, 40, 50_000.0));
  }
}
