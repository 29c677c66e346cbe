package org.ackmark.bench.subject;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.Optional;
import org.ackmark.bench.replicas.Replication;
import org.ackmark.bench.run.BrokenProvider;
import org.ackmark.results.Cost;
import org.ackmark.results.Metric;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;

class LogSetupTest {
  private static final long MIB = 1 << 20;

  @Test
  void shouldNeedRoomForTheReplicasOfThisMachineOnly() {
    long single = setup(Optional.empty()).neededBytes(MIB);
    assertEquals(3 * single, setup(replication("processes")).neededBytes(MIB));
    assertEquals(single, setup(replication("hosts")).neededBytes(MIB));
  }

  @Test
  void shouldShowWhetherALogSyncsThatDoesNotCount() {
    LogSetup foreign =
        new LogSetup(
            setup(Optional.empty()).variant(), Optional.empty(), Optional.of(new BrokenProvider()));
    Cost uncounted = Cost.of(100, 1_000, 0, 0, 0);
    assertEquals(0.5, foreign.known(uncounted, true, 0.5).syncsPerCommit());
    assertEquals(0, foreign.known(uncounted, true, 0.0).syncsPerCommit());
    assertNull(foreign.known(uncounted, true, null).syncsPerCommit());
    assertEquals(0.1, foreign.known(Cost.of(100, 1_000, 0, 10, 0), true, 0.5).syncsPerCommit());
  }

  private static Optional<Replication> replication(String placement) {
    return Replication.labelled("log-3-2-2-synced-" + placement);
  }

  private static LogSetup setup(Optional<Replication> replication) {
    WalOptions options = WalOptions.of(Variant.GROUP).withSegmentBytes(1 << 16);
    VariantSetup variant = new VariantSetup("group", Metric.COMMITS_PER_SECOND, options);
    return new LogSetup(variant, replication, Optional.empty());
  }
}
