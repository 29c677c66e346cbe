package org.ackmark.bench.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.bench.subject.OpenedLog;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.segment.StoredLog;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.StoreOptions;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A window of a log that never syncs ends only when all its disks have the records, whatever the
 * kernel counts.
 */
@Timeout(60)
class WriteBackTest {
  @TempDir private Path folder;
  private final Map<Path, SimDisk> disks = new ConcurrentSkipListMap<>();

  @ParameterizedTest
  @CsvSource({"none, true, 1", "log-3-2-2-written, true, 3", "log-3-2-2-written, false, 0"})
  void shouldNotLeaveRecordsInTheCacheOfAnyReplica(String replication, boolean pays, int durable)
      throws Exception {
    WalOptions small = WalOptions.of(Variant.BUFFERED).withSegmentBytes(64 << 10);
    MeasuredLog log =
        MeasuredLog.of(
            LogSpec.of(small).on(Replication.labelled(replication)), folder, 8, null, null, null);
    OpenedLog opened =
        OpenedLog.store(
            log,
            path -> disks.computeIfAbsent(path, _ -> new SimDisk("disk")),
            StoreOptions.BOUNDED);
    TrialRules rules = TrialRules.of(WarmUp.NONE, false).withPaysWriteBack(pays).withRoomRecords(1);
    try (Target target =
        new Target(TestTargets.puts(log, 1).withRules(rules), Shard.ONLY, opened, null)) {
      target.write(ByteBuffer.allocate(8));
      assertFalse(target.isFull());
      target.write(ByteBuffer.allocate(8));
      assertTrue(target.isFull());
      List.copyOf(disks.values()).getLast().syncDelay(Duration.ofMillis(100));
      assertEquals(pays, target.awaitSynced().isPresent());
      assertEquals(pays, target.writeBackNs() >= Duration.ofMillis(100).toNanos());
      int found = 0;
      for (SimDisk disk : disks.values()) {
        found += StoredLog.read(disk.crashLosingAll(CrashClass.POWER)).lastLsn() == 2 ? 1 : 0;
      }
      assertEquals(durable, found);
    }
  }
}
