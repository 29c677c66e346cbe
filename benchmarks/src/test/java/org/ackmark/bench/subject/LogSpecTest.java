package org.ackmark.bench.subject;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Optional;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.run.BrokenProvider;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Readings;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;

class LogSpecTest {
  private static final LogSpec ASYNC =
      LogSpec.of("slow", WalOptions.of(Variant.ASYNC).withInterval(5, 10, 1 << 20));
  private static final LogSpec FOREIGN = LogSpec.of(new BrokenProvider());

  @Test
  void shouldTakeGuaranteeAndLevelFromTheReplication() {
    LogSpec replicated = ASYNC.on(Replication.labelled("log-3-2-2-synced"));
    assertEquals("slow log-3-2-2-synced", replicated.label());
    assertEquals(Guarantee.POWER_LOSS, replicated.guarantee());
    assertEquals(Level.SYNCED, replicated.level());
    assertEquals(Guarantee.PROCESS_CRASH, ASYNC.guarantee());
    assertEquals(Level.WRITTEN, ASYNC.level());
  }

  @Test
  void shouldRejectAReplicationThatTheLogCannotHave() {
    Optional<Replication> ofLogs = Replication.labelled("log-3-2-2-synced");
    Optional<Replication> ofRatis = Replication.labelled("ratis-3-2-2-synced");
    LogSpec ratis = LogSpec.ofEngine(ofRatis.orElseThrow());
    assertThrows(IllegalArgumentException.class, () -> FOREIGN.on(ofLogs));
    assertThrows(IllegalArgumentException.class, () -> ASYNC.on(ofRatis));
    assertThrows(IllegalArgumentException.class, () -> ratis.on(ofLogs));
    assertThrows(IllegalArgumentException.class, () -> ratis.on(Optional.empty()));
  }

  @Test
  void shouldNameACrashedLogByItsVariantAndItsWindow() {
    CrashedLog crashed = ASYNC.crashedLog().orElseThrow();
    assertEquals("async", crashed.variant());
    assertEquals(10, crashed.statedWindowNs());
    assertEquals(1 << 20, crashed.statedWindowBytes());
    assertNull(
        LogSpec.of(WalOptions.of(Variant.BUFFERED)).crashedLog().orElseThrow().statedWindowNs());
  }

  @Test
  void shouldStateAWindowOnlyForCrashesBeyondTheGuaranteeOfASingleLog() {
    assertEquals(LossBound.NOTHING, ASYNC.mayLose(CrashClass.KILL));
    assertEquals(LossBound.of(10L, 1L << 20), ASYNC.mayLose(CrashClass.POWER));
    assertEquals(LossBound.ANYTHING, FOREIGN.mayLose(CrashClass.POWER));
    assertEquals(
        LossBound.ANYTHING,
        ASYNC.on(Replication.labelled("log-3-2-2-received")).mayLose(CrashClass.POWER));
  }

  @Test
  void shouldConvertEveryGuarantee() {
    for (org.ackmark.wal.Guarantee each : org.ackmark.wal.Guarantee.values()) {
      assertEquals(each.name(), LogSpec.inResults(each).name());
    }
  }

  @Test
  void shouldUseDeviceFlushesIfAForeignLogCountsNoSyncs() {
    assertEquals(0.5, syncsPerCommit(0, 50));
    assertEquals(0, syncsPerCommit(0, 0));
    assertNull(syncsPerCommit(0, null));
    assertEquals(0.1, syncsPerCommit(10, 50));
  }

  private static Double syncsPerCommit(int syncs, Integer flushes) {
    Readings readings =
        new Readings()
            .put(Metric.COMMITS, 100)
            .put(Metric.SYNCS, syncs)
            .put(Metric.DEVICE_FLUSHES, flushes)
            .withRatios();
    FOREIGN.keepCounted(readings);
    return readings.get(Metric.SYNCS_PER_COMMIT);
  }
}
