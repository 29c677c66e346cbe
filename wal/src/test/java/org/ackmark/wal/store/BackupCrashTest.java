package org.ackmark.wal.store;

import static org.ackmark.wal.store.Backups.assertRefused;
import static org.ackmark.wal.store.Backups.commit;
import static org.ackmark.wal.store.Backups.files;
import static org.ackmark.wal.store.Backups.keys;
import static org.ackmark.wal.store.Backups.log;
import static org.ackmark.wal.store.Backups.put;
import static org.ackmark.wal.store.Backups.records;
import static org.ackmark.wal.store.Backups.restored;
import static org.ackmark.wal.store.Backups.store;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.io.NoSpaceException;
import org.ackmark.wal.segment.StoredLog;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Ends each kind of backup and restore before each operation, by a crash and by a failure. What is
 * left must be one of the states in the table of {@link Backup}, and the call must then succeed.
 */
class BackupCrashTest {
  private static final String REFUSED = "refused";

  private interface Call {
    void into(SimDisk target) throws IOException;
  }

  private interface Reading {
    String of(SimDisk disk) throws IOException;
  }

  private final Set<String> opened = new TreeSet<>();
  private final Set<String> restored = new TreeSet<>();

  private static String orRefused(Reading reading, SimDisk disk) {
    try {
      return reading.of(disk.crash(CrashClass.PROCESS, 0));
    } catch (IOException e) {
      return REFUSED;
    }
  }

  private void interrupt(SimDisk before, Call call, Reading reading, String whole)
      throws IOException {
    List<SimDisk> states = new ArrayList<>();
    SimDisk target = before.crash(CrashClass.PROCESS, 0);
    target.hook(step -> {
      if (step.kind().changes()) {
        synchronized (states) {
          states.add(target.crash(CrashClass.PROCESS, 0));
          states.add(target.crash(CrashClass.POWER, step.number()));
          states.add(target.crashLosingAll(CrashClass.POWER));
        }
      }
    });
    call.into(target);
    assertEquals(whole, reading.of(restored(target.crashLosingAll(CrashClass.POWER))));
    for (long nth = 1; nth <= target.operations(); nth++) {
      states.add(failedAt(nth, before, call));
    }
    Set<Map<String, ByteBuffer>> seen = new HashSet<>();
    for (SimDisk state : states) {
      if (seen.add(files(state))) {
        check(state, call, reading, whole);
      }
    }
  }

  /** Like a full disk, but also fails the operations that need no space. */
  private static SimDisk failedAt(long nth, SimDisk before, Call call) {
    SimDisk target = before.crash(CrashClass.PROCESS, 0);
    AtomicLong left = new AtomicLong(nth);
    target.hook(step -> {
      if (step.kind().changes() && left.decrementAndGet() == 0) {
        throw new NoSpaceException("full");
      }
    });
    try {
      call.into(target);
    } catch (IOException e) {
      // what it has left is checked
    }
    return target.crash(CrashClass.PROCESS, 0);
  }

  private void check(SimDisk state, Call call, Reading reading, String whole) throws IOException {
    if (!state.list().isEmpty()) {
      opened.add(orRefused(reading, state));
    }
    restored.add(orRefused(disk -> reading.of(restored(disk)), state));
    call.into(state);
    assertEquals(whole, reading.of(restored(state.crashLosingAll(CrashClass.POWER))));
  }

  @Test
  @Tag("deep")
  void shouldNotPassAPartOfAFirstBackupForALog() throws Exception {
    try (Wal source = log("a", "b", "c")) {
      source.truncateBefore(2);
      interrupt(new SimDisk("backup"), to -> Backup.update(source, to), Backups::records, "2: b c");
    }
    assertEquals(Set.of(REFUSED, "2: b c"), opened);
    assertEquals(Set.of(REFUSED, "2: b c"), restored);
  }

  @Test
  @Tag("deep")
  void shouldNotLoseALogsBackupInALaterUpdate() throws Exception {
    SimDisk backup = new SimDisk("backup");
    try (Wal source = log("a")) {
      Backup.update(source, backup);
      commit(source, "b", "c");
      interrupt(backup, to -> Backup.update(source, to), Backups::records, "1: a b c");
    }
    assertTrue(Set.of("1: a", "1: a b", "1: a b c").containsAll(opened), opened.toString());
    assertEquals(Set.of("1: a", "1: a b c"), restored);
  }

  @Test
  @Tag("deep")
  void shouldNotLoseTheRecordsThatALaterUpdateLeavesUnread() throws Exception {
    SimDisk backup = new SimDisk("backup");
    String large = "x".repeat(1 << 20);
    Reading reading = disk -> records(disk).replace(large, "X");
    try (Wal source = log(large)) {
      Backup.update(source, backup);
      commit(source, "b");
      source.truncateBefore(Backup.update(source, backup) + 1);
      commit(source, "c");
      interrupt(backup, to -> Backup.update(source, to), reading, "1: X b c");
    }
    assertEquals(Set.of("1: X b", "1: X b c"), opened);
    assertEquals(Set.of("1: X b", "1: X b c"), restored);
  }

  @Test
  @Tag("deep")
  void shouldNotMixAStoresBackupWithTheSnapshotThatReplacesIt() throws Exception {
    SimDisk backup = new SimDisk("backup");
    try (LogStore source = store(new SimDisk("live"))) {
      put(source, "a");
      source.snapshot();
      put(source, "b");
      Backup.update(source, backup);
      put(source, "c");
      source.snapshot();
      put(source, "d");
      interrupt(backup, to -> Backup.update(source, to), Backups::keys, "abcd");
    }
    assertEquals(Set.of("ab", REFUSED, "abc", "abcd"), opened);
    assertEquals(Set.of("ab", "abc", "abcd"), restored);
  }

  @Test
  @Tag("deep")
  void shouldNotLoseAStoresBackupWhileItIsCleaned() throws Exception {
    SimDisk backup = new SimDisk("backup");
    try (LogStore source = store(new SimDisk("live"))) {
      put(source, "a", "b");
      Backup.update(source, backup);
      source.snapshot();
      put(source, "c");
      interrupt(backup, to -> Backup.update(source, to), Backups::keys, "abc");
    }
    assertEquals(Set.of("ab", "abc"), opened);
    assertEquals(Set.of("ab", "abc"), restored);
  }

  @Test
  @Tag("deep")
  void shouldNotCutTheArchiveOfAStoresLogForItsSnapshot() throws Exception {
    SimDisk live = new SimDisk("live");
    SimDisk backup = new SimDisk("backup");
    try (Wal log = log(live);
        LogStore source =
            LogStore.open(
                live, (_, _) -> log, StoreOptions.MANUAL.withLowWaterMark((lsn, _) -> lsn))) {
      put(source, "a", "b");
      source.snapshot();
      Backup.update(log, backup);
      put(source, "c");
      source.snapshot();
      put(source, "d");
      interrupt(
          backup,
          to -> Backup.update(log, to),
          disk -> StoredLog.read(disk).firstLsn() + keys(disk),
          "2abcd");
    }
    assertEquals(Set.of("2ab", "2abc", "2abcd"), restored);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNotTrustTheSnapshotOfAnUpdateWhoseSyncFailed(boolean sourceHasIt) throws Exception {
    SimDisk live = new SimDisk("live");
    SimDisk backup = new SimDisk("backup");
    try (LogStore source =
        Machine.of(live, Variant.GROUP).open(StoreOptions.MANUAL.withLowWaterMark((_, _) -> 1))) {
      put(source, "a");
      Backup.update(source, backup);
      String name = SnapshotName.of(source.snapshot());
      backup.hook(step -> {
        if (step.kind() == Operation.Kind.RENAME && step.name().startsWith("snapshot")) {
          backup.faults().fail(Operation.Kind.SYNC_DIRECTORY, 1);
        }
      });
      assertThrows(IOException.class, () -> Backup.update(source, backup));
      backup.hook(_ -> {});
      if (!sourceHasIt) {
        live.delete(name);
      }
      Backup.update(source, backup);
    }
    assertEquals("a", keys(restored(backup.crashLosingAll(CrashClass.POWER))));
  }

  @Test
  void shouldNotPassAPartOfARestoreForAStore() throws Exception {
    SimDisk backup = new SimDisk("backup");
    try (LogStore source = store(new SimDisk("live"))) {
      put(source, "a");
      source.snapshot();
      put(source, "b");
      Backup.update(source, backup);
    }
    Call restore =
        to -> {
          if (to.list().isEmpty() || to.list().contains("restore.unfinished")) {
            Backup.restore(backup, to);
          } else {
            to.sync(); // the crash came after the last change
          }
        };
    interrupt(new SimDisk("target"), restore, Backups::keys, "ab");
    assertEquals(Set.of(REFUSED, "ab"), opened);
    assertEquals(Set.of(REFUSED, "ab"), restored);
  }

  @Test
  void shouldNotOpenARestoreWhoseLastSyncFailed() throws Exception {
    SimDisk backup = new SimDisk("backup");
    try (Wal source = log("a")) {
      Backup.update(source, backup);
    }
    SimDisk target = new SimDisk("target");
    Backup.Finish failLast = _ -> target.faults().fail(Operation.Kind.SYNC_DIRECTORY, 1);
    assertThrows(IOException.class, () -> Backup.restore(backup, target, failLast));

    assertRefused("repeat the restore", target, () -> records(target));
  }
}
