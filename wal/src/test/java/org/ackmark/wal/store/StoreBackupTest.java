package org.ackmark.wal.store;

import static org.ackmark.wal.store.Backups.assertRefused;
import static org.ackmark.wal.store.Backups.keys;
import static org.ackmark.wal.store.Backups.log;
import static org.ackmark.wal.store.Backups.put;
import static org.ackmark.wal.store.Backups.restored;
import static org.ackmark.wal.store.Backups.store;
import static org.ackmark.wal.store.Backups.touch;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.ackmark.wal.ForwardingWal;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.directory.ReplicaDirectory;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Test;

/** A store's backup holds one state of its source, although the store cleans its log. */
class StoreBackupTest {
  private static final StoreOptions KEEPING = StoreOptions.MANUAL.withLowWaterMark((_, _) -> 1);

  private final SimDisk live = new SimDisk("live");
  private final SimDisk backup = new SimDisk("backup");

  private void assertMismatch(String text, LogStore source) {
    assertRefused(text, backup, () -> Backup.update(source, backup));
  }

  @Test
  void shouldFollowAStoreThatCleansItsLog() throws Exception {
    try (LogStore source = store(live)) {
      assertEquals(0, Backup.update(source, backup));
      put(source, "a");
      assertEquals(1, Backup.update(source, backup));
      source.snapshot();
      put(source, "b");
      Backup.update(source, backup);
      assertEquals("ab", keys(restored(backup)));
      put(source, "c");
      source.snapshot();
      assertEquals(3, Backup.update(source, backup));
    }
    try (LogStore reopened = store(live)) {
      put(reopened, "d");
      reopened.snapshot();
      put(reopened, "e");
      Backup.update(reopened, backup);
    }
    Backup.Contents contents = Backup.restore(backup, new SimDisk("target"));
    assertEquals(new Backup.Contents(5, 5, 4, contents.digest()), contents);
    assertEquals(1, backup.list().stream().filter(name -> name.startsWith("snapshot")).count());
    assertEquals("abcde", keys(backup.crashLosingAll(CrashClass.POWER)));
  }

  @Test
  void shouldNotCopyTheSameSnapshotAgain() throws Exception {
    try (LogStore source = store(live)) {
      put(source, "a");
      source.snapshot();
      Backup.update(source, backup);
      put(source, "b");
      backup.hook(step -> assertFalse(step.kind().changes() && step.name().startsWith("snapshot")));
      Backup.update(source, backup);
    }
    assertEquals("ab", keys(restored(backup)));
  }

  @Test
  void shouldNotLoseItsFilesToASnapshotThatIsTakenMeanwhile() throws Exception {
    try (LogStore source = store(live)) {
      put(source, "a");
      source.snapshot();
      put(source, "b");
      AtomicBoolean taken = new AtomicBoolean();
      backup.hook(step -> {
        if (step.kind().changes() && !taken.getAndSet(true)) {
          try {
            put(source, "c");
            source.snapshot();
          } catch (Exception e) {
            throw new IOException(e);
          }
        }
      });
      assertEquals(2, Backup.update(source, backup));
      assertEquals(3, source.snapshot());
      assertFalse(live.list().contains(SnapshotName.of(1)), "kept only during the backup");
    }
    assertEquals("ab", keys(backup));
  }

  @Test
  void shouldRefuseAnotherStoreWhetherOrNotItHasCleanedItsLog() throws Exception {
    try (LogStore source = store(live);
        LogStore other = store(new SimDisk("other"))) {
      put(source, "a", "b");
      Backup.update(source, backup);
      put(other, "x");
      assertMismatch("the source only lsn=1", other);
      put(other, "b");
      assertMismatch("lsn=1 differs", other);
      other.snapshot();
      assertMismatch("no record to compare", other);
      source.snapshot();
      Backup.update(source, backup);
      assertMismatch("snapshot at lsn=2 differs", other);
    }
  }

  @Test
  void shouldRefuseAStoreThatWasRestoredFromAnOlderBackup() throws Exception {
    SimDisk weekly = new SimDisk("weekly");
    try (LogStore source = store(live)) {
      put(source, "a");
      source.snapshot();
      Backup.update(source, weekly);
      put(source, "b");
      Backup.update(source, backup);
    }
    try (LogStore source = store(restored(weekly))) {
      put(source, "x", "y");
      assertEquals(3, Backup.update(source, weekly), "that one is a prefix");
      assertMismatch("lsn=2 differs", source);
      source.snapshot();
      assertMismatch("no record to compare", source);
    }
  }

  @Test
  void shouldRecogniseALogByItsOwnIdInAnotherDirectory() throws Exception {
    for (String[] keys : List.of(new String[] {"a"}, new String[] {"a", "b"})) {
      LogOpener replicated =
          (disk, _) -> {
            Wal log = log(disk);
            return (Wal)
                Proxy.newProxyInstance(
                    Wal.class.getClassLoader(),
                    new Class<?>[] {Wal.class, Backup.Identified.class},
                    (_, method, arguments) ->
                        switch (method.getName()) {
                          case "logId" -> new UUID(1, 2);
                          case "requireCurrent", "suspectSnapshot" -> null;
                          case "originOf" -> 0L; // the default; those of two directories differ
                          default -> method.invoke(log, arguments);
                        });
          };
      try (LogStore source = new Machine(new SimDisk("leader"), replicated).open()) {
        put(source, keys);
        source.snapshot();
        Backup.update(source, backup);
      }
    }
    assertEquals("ab", keys(backup));
  }

  @Test
  void shouldNotReplaceABackupWithADamagedSnapshot() throws Exception {
    try (LogStore source = store(live)) {
      put(source, "a");
      Backup.update(source, backup);
      live.corrupt(SnapshotName.of(source.snapshot()), 40, 0);
      assertRefused("checksum", backup, () -> Backup.update(source, backup));
    }
  }

  @Test
  void shouldNotLeaveOutTheSnapshotBesideALog() throws Exception {
    try (LogStore source = store(live)) {
      put(source, "a");
      source.snapshot();
      put(source, "b");
    }
    try (Wal log = log(live)) {
      assertEquals(2, Backup.update(log, backup));
    }
    assertEquals("ab", keys(restored(backup)));
  }

  @Test
  void shouldNotDiscardTheRecordsOfALogsBackupForASnapshot() throws Exception {
    StoreOptions keepingOne = StoreOptions.MANUAL.withLowWaterMark((lsn, _) -> Math.max(1, lsn));
    for (String key : new String[] {"a", "b", "c"}) {
      try (LogStore source = Machine.of(live, Variant.GROUP).open(keepingOne)) {
        source.snapshot();
        put(source, key);
      }
      try (Wal log = log(live)) {
        Backup.update(log, backup);
      }
    }
    assertEquals(1, Backup.restore(backup, new SimDisk("target")).firstLsn());
    assertEquals("abc", keys(restored(backup)));
  }

  @Test
  void shouldContinueAStoreWhoseLogIsInAnotherDirectory() throws Exception {
    SimDisk elsewhere = new SimDisk("log");
    try (LogStore source = LogStore.open(live, (_, _) -> log(elsewhere), StoreOptions.MANUAL)) {
      put(source, "a");
      Backup.update(source, backup);
      put(source, "b");
      source.snapshot();
      Backup.update(source, backup);
    }
    assertEquals("ab", keys(restored(backup)));
  }

  @Test
  void shouldRefuseALogThatItsSnapshotDoesNotMeet() throws Exception {
    try (LogStore source = Machine.of(live, Variant.GROUP).open(KEEPING)) {
      put(source, "a", "b");
      source.snapshot();
      put(source, "c");
    }
    try (Wal log = log(live.crash(CrashClass.PROCESS, 0))) {
      log.truncateAfter(1);
      assertRefused("ends before its snapshot", backup, () -> Backup.update(log, backup));
    }
    try (Wal log = log(live)) {
      log.truncateBefore(4);
      assertRefused("snapshot is missing", backup, () -> Backup.update(log, backup));
    }
  }

  @Test
  void shouldNotRefuseADamagedSnapshotThatTheStoreCanDoWithout() throws Exception {
    try (LogStore source = Machine.of(live, Variant.GROUP).open(KEEPING)) {
      put(source, "a");
      live.corrupt(SnapshotName.of(source.snapshot()), 40, 0);
      put(source, "b");
      Backup.update(source, backup);
    }
    assertEquals("ab", keys(restored(backup)));
  }

  @Test
  void shouldNotPassTheLogOfAStoreWithoutItsSnapshot() throws Exception {
    try (Wal log = log(live);
        LogStore source = LogStore.open(live, (_, _) -> log, StoreOptions.MANUAL)) {
      put(source, "a");
      source.snapshot();
      put(source, "b");
      assertEquals(2, Backup.update(new ForwardingWal(log) {}, new SimDisk("forwarded")));
      assertRefused("ForwardingWal", backup, () -> Backup.update(Backups.hiding(log), backup));
      live.delete(SnapshotName.of(1));
      touch(live, ReplicaDirectory.STORE_MARK);
      assertRefused("snapshot is missing", backup, () -> Backup.update(log, backup));
    }
    Backups.markAsReplica(live);
    assertRefused("snapshot is missing", backup, () -> Backup.restore(live, backup));
  }

  @Test
  void shouldNotTakeASnapshotWithADamagedHeaderForAnApplicationsFile() throws Exception {
    try (LogStore source = store(live)) {
      put(source, "a");
      source.snapshot();
    }
    try (Wal log = log(live)) {
      for (int offset = 0; offset < 16; offset++) {
        live.corrupt(SnapshotName.of(1), offset / 2, offset % 2);
        assertRefused("magic number", backup, () -> Backup.update(log, backup));
      }
      live.truncate(SnapshotName.of(1), 0);
      assertRefused("ends early", backup, () -> Backup.update(log, backup));
    }
  }

  private LogStore overwritten(SimDisk disk, String value) throws Exception {
    LogStore source =
        LogStore.open(disk, (own, _) -> Backups.hiding(log(own)), StoreOptions.MANUAL);
    source.put(Bytes.utf8("a"), Bytes.utf8(value));
    source.snapshot();
    return source;
  }

  @Test
  void shouldNotLetAnOlderCopyReplaceABackupThoughAWrapperOrTheLabelHidesTheOrigin()
      throws Exception {
    overwritten(live, "1").close();
    SimDisk older = live.crash(CrashClass.PROCESS, 0);
    for (String value : List.of("2", "3")) {
      try (LogStore source = overwritten(live, value)) {
        Backup.update(source, backup);
      }
    }
    try (LogStore source = overwritten(older, "x")) {
      put(source, "y", "z");
      source.snapshot();
      assertMismatch("has replaced its record", source);
      UUID id = BackupLabel.load(backup).sourceId();
      new BackupLabel(false, 3, 3, id, 0, 0, 0).store(backup); // as in version 1 of the label
      assertMismatch("older copy", source);
    }
  }

  @Test
  void shouldNotDiscardRecordsForADamagedSnapshotOfTheBackup() throws Exception {
    try (Wal log = log(live);
        LogStore source = LogStore.open(live, (_, _) -> log, KEEPING)) {
      put(source, "a");
      source.snapshot();
      Backup.update(log, backup);
      backup.corrupt(SnapshotName.of(1), 40, 0);
      assertMismatch("it is damaged", source);
    }
  }

  @Test
  void shouldNotRefuseALabelWithoutAnOriginIfNoKeyHasChanged() throws Exception {
    try (LogStore source = overwritten(live, "1")) {
      put(source, "a");
      Backup.update(source, backup);
      new BackupLabel(false, 2, 1, BackupLabel.load(backup).sourceId(), 0, 0, 0).store(backup);
      source.snapshot();
      assertEquals(2, Backup.update(source, backup));
    }
  }
}
