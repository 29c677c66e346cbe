package org.ackmark.wal.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ackmark.wal.store.Backups.assertRefused;
import static org.ackmark.wal.store.Backups.commit;
import static org.ackmark.wal.store.Backups.log;
import static org.ackmark.wal.store.Backups.put;
import static org.ackmark.wal.store.Backups.records;
import static org.ackmark.wal.store.Backups.restored;
import static org.ackmark.wal.store.Backups.store;
import static org.ackmark.wal.store.Backups.touch;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.io.LogLockedException;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.thread.Uninterrupted;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A log's backup holds one history of its source, or the update is refused. */
class LogBackupTest {
  private final SimDisk backup = new SimDisk("backup");

  private void backUp(String... records) throws Exception {
    try (Wal source = log(records)) {
      Backup.update(source, backup);
    }
  }

  private void assertMismatch(String text, Wal source) {
    assertRefused(text, backup, () -> Backup.update(source, backup));
  }

  @Test
  void shouldKeepLsnsAndWhatTheSourceDiscardsLater() throws Exception {
    try (Wal source = log("a", "b", "c", "d")) {
      source.truncateBefore(3);
      source.truncateBefore(Backup.update(source, backup));
      commit(source, "e");

      assertEquals(5, Backup.update(source, backup));
      assertEquals(5, Backup.update(source, backup), "nothing new");
    }
    assertEquals("3: c d e", records(restored(backup.crashLosingAll(CrashClass.POWER))));
    assertEquals("3: c d e", records(backup));
  }

  @Test
  void shouldContinueTheBackupOfALogWithoutRecords() throws Exception {
    try (Wal source = log()) {
      source.skipTo(8);
      assertEquals(7, Backup.update(source, backup));
      assertEquals("8:", records(restored(backup)));
      commit(source, "h");
      Backup.update(source, backup);
    }
    assertEquals("8: h", records(backup));
  }

  @Test
  void shouldNotMissRecordsThatWereAcknowledgedWithoutASync() throws Exception {
    Machine machine = Machine.simulated(Variant.BUFFERED);
    try (Wal source = machine.opener().open(machine.disk(), 0)) {
      commit(source, "a", "b");
      Thread.currentThread().interrupt();
      assertEquals(2, Backup.update(source, backup));
      assertTrue(Thread.interrupted());
      assertEquals(2, source.durableLsn());
    }
  }

  @Test
  void shouldBackUpWhatAFailedLogHasAcknowledged() throws Exception {
    SimDisk disk = new SimDisk("source");
    Wal source = log(disk);
    commit(source, "a");
    disk.faults().failFrom(Operation.Kind.SYNC, 1);
    assertThrows(IOException.class, () -> commit(source, "b"));
    assertEquals(1, Backup.update(source, backup));
    assertThrows(IOException.class, source::close);
  }

  @Test
  void shouldRefuseADifferenceAnywhereInTheOverlap() throws Exception {
    backUp("a", "b", "c");
    try (Wal source = log("a", "x", "c", "d")) {
      assertMismatch("lsn=2 differs", source);
    }
  }

  @Test
  void shouldRefuseADifferenceBeyondTheRecordsThatAreReadAhead() throws Exception {
    try (Wal source = log()) {
      for (int i = 0; i < 4100; i++) {
        source.append(UTF_8.encode("r" + i));
      }
      Backup.update(source, backup);
      source.truncateAfter(4098);
      assertMismatch("the source only lsn=4098", source);
      commit(source, "x", "r4099", "y");
      assertMismatch("lsn=4099 differs", source);
    }
  }

  @Test
  void shouldRefuseASourceWithNoRecordToCompare() throws Exception {
    try (Wal source = log("a", "b")) {
      Backup.update(source, backup);
      commit(source, "c", "d");
      source.truncateBefore(3);
      try (Wal other = log("a", "b", "c", "d")) {
        other.truncateBefore(3);
        assertMismatch("no record to compare", other);
      }
      source.truncateBefore(4);
      assertMismatch("new directory", source);
    }
  }

  @Test
  void shouldRefuseABackupThatWasAppendedTo() throws Exception {
    backUp("a");
    try (Wal opened = log(backup)) {
      commit(opened, "b");
    }
    try (Wal source = log("a", "b", "c")) {
      assertMismatch("written to", source);
    }
    SimDisk target = new SimDisk("target");
    assertRefused("written to", target, () -> Backup.restore(backup, target));
  }

  @Test
  void shouldRefuseADirectoryThatHoldsSomethingElse() throws Exception {
    SimDisk own = new SimDisk("source");
    try (Wal source = log(own)) {
      assertThrows(LogLockedException.class, () -> Backup.update(source, own.view()));
      for (String name : List.of("notes.txt", "terms", "restore.unfinished")) {
        touch(backup, name);
        assertMismatch("file=" + name, source);
        backup.delete(name);
      }
      Backups.markAsReplica(backup);
      assertMismatch("a replica's directory", source);
      backup.delete("terms");
      try (LogStore store = store(backup)) {
        put(store, "a");
        store.snapshot();
      }
      assertMismatch("holds a store", source);
    }
  }

  @Test
  void shouldRestoreAndContinueAPlainLog() throws Exception {
    try (Wal plain = log(backup)) {
      plain.skipTo(2);
      commit(plain, "b");
    }
    assertEquals("2: b", records(restored(backup)));
    backUp("a", "b", "c");
    assertEquals("2: b c", records(restored(backup)));
  }

  @Test
  void shouldTryAgainWhenTheSourceIsCleanedBeforeTheReplay() throws Exception {
    try (Wal source = log("a", "b", "c", "d")) {
      Wal cleaned =
          Backups.wrapped(
              source,
              method -> {
                if (method.equals("replay") && source.firstLsn() < 3) {
                  source.truncateBefore(source.firstLsn() + 1);
                }
              });
      Backup.update(cleaned, backup);
    }
    assertEquals("3: c d", records(backup));
  }

  @Test
  void shouldNotTakeASourceThatIsTruncatedMeanwhileForComplete() throws Exception {
    try (Wal source = log("a", "b")) {
      Wal cut =
          Backups.wrapped(
              source,
              method -> {
                if (method.equals("replay")) {
                  source.truncateAfter(1);
                }
              });
      assertThrows(IOException.class, () -> Backup.update(cut, backup));
    }
    assertRefused("did not finish", backup, () -> records(backup));
  }

  @Test
  void shouldContinueASourceThatHasDiscardedAllOfItsBackup() throws Exception {
    SimDisk disk = new SimDisk("source");
    try (Wal source = log(disk)) {
      commit(source, "a", "b");
      source.truncateBefore(Backup.update(source, backup) + 1);
    }
    log(disk).close();
    try (Wal source = log(disk)) {
      commit(source, "c");
      Backup.update(source, backup);
    }
    assertEquals("1: a b c", records(restored(backup)));
  }

  @Test
  void shouldRefuseADifferenceInRecordsThatTheSourceHasDiscarded() throws Exception {
    try (Wal source = log("a", "b", "c")) {
      Backup.update(source, backup);
      source.truncateAfter(1);
      commit(source, "x", "c", "d");
      source.truncateBefore(3);
      assertMismatch("has replaced its record at lsn=3", source);
    }
  }

  @Test
  void shouldNotMixRecordsThatAreReplacedDuringTheUpdate() throws Exception {
    try (Wal source = log("a", "b")) {
      Backup.update(source, backup);
      commit(source, "c");
      Wal replaced =
          Backups.wrapped(
              source,
              method -> {
                if (method.equals("replay")) {
                  source.truncateAfter(1);
                  source.append(UTF_8.encode("x"));
                  long lsn = source.append(UTF_8.encode("y"));
                  Uninterrupted.run(() -> source.commit(lsn));
                }
              });
      assertThrows(IOException.class, () -> Backup.update(replaced, backup));
      assertMismatch("lsn=2 differs", source);
    }
    assertEquals("1: a b", records(restored(backup)));
  }

  private void failBeforeLastLabel(Wal source) {
    backup.hook(step -> {
      if (step.kind() == Operation.Kind.CREATE
          && step.name().equals(BackupLabel.TEMPORARY)
          && BackupLabel.load(backup).updating()) {
        throw new IOException("full");
      }
    });
    assertThrows(IOException.class, () -> Backup.update(source, backup));
    backup.hook(_ -> {});
  }

  @Test
  void shouldNotDropAddedRecordsThatTheSourceHasDiscardedSince() throws Exception {
    try (Wal source = log()) {
      Backup.update(source, backup);
      commit(source, "a", "b", "c");
      failBeforeLastLabel(source);
      source.truncateBefore(3);
      assertEquals(3, Backup.update(source, backup));
    }
    assertEquals("1: a b c", records(restored(backup)));
  }

  @Test
  void shouldNotGiveUpAnArchiveThatAnInterruptedUpdateHasBroughtUpToTheSnapshot() throws Exception {
    SimDisk disk = new SimDisk("source");
    try (Wal source = log(disk);
        LogStore store = LogStore.open(disk, (_, _) -> source, StoreOptions.MANUAL)) {
      put(store, "a");
      Backup.update(source, backup);
      put(store, "b");
      failBeforeLastLabel(source);
      store.snapshot();
      assertEquals(2, Backup.update(source, backup));
    }
    assertEquals(1, Backup.restore(backup, new SimDisk("target")).firstLsn());
  }

  @Test
  void shouldNotDropWhatAUserHasAppendedToAnInterruptedBackup() throws Exception {
    try (Wal source = log("a")) {
      Backup.update(source, backup);
      commit(source, "b", "c");
      failBeforeLastLabel(source);
      try (Wal opened = log(backup)) {
        commit(opened, "mine");
      }
      commit(source, "d");
      assertMismatch("lsn=4 differs", source);
    }
  }

  @Test
  void shouldNotMixTheRecordsBeforeAndAfterASkip() throws Exception {
    try (Wal source = log("a", "b")) {
      Backup.update(source, backup);
      source.skipTo(3); // whatever stands for the first two records now
      commit(source, "x");
      assertMismatch("has replaced its record at lsn=2", source);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{\"orders\": 2}"})
  void shouldNotTakeAnApplicationsOwnFileForASnapshot(String content) throws Exception {
    SimDisk disk = new SimDisk("source");
    try (Wal source = log(disk)) {
      commit(source, "a", "b", "c");
      Backups.write(disk, SnapshotName.of(9), content.getBytes(UTF_8));
      source.truncateBefore(3);
      Backup.update(source, backup);
    }
    assertEquals("3: c", records(restored(backup)));
    assertEquals("3: c", records(restored(disk)));
  }

  @Test
  void shouldKeepTheFormatOfTheLabel() throws Exception {
    BackupLabel label = new BackupLabel(true, 42, 7, new UUID(1, 2), 3, 8, 4);
    label.store(backup);

    assertEquals(label, BackupLabel.load(backup));
    assertEquals(
        "41434b4241434b3102000000010000002a00000000000000"
            + "070000000000000001000000000000000200000000000000"
            + "030000000000000008000000000000000400000000000000790e7223",
        HexFormat.of().formatHex(backup.contents("backup.label")));
  }
}
