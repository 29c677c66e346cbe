package org.ackmark.wal.store;

import static org.ackmark.wal.store.Backups.assertRefused;
import static org.ackmark.wal.store.Backups.commit;
import static org.ackmark.wal.store.Backups.keys;
import static org.ackmark.wal.store.Backups.log;
import static org.ackmark.wal.store.Backups.put;
import static org.ackmark.wal.store.Backups.records;
import static org.ackmark.wal.store.Backups.restored;
import static org.ackmark.wal.store.Backups.store;
import static org.ackmark.wal.store.Backups.touch;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.wal.Wal;
import org.ackmark.wal.directory.ReplicaDirectory;
import org.ackmark.wal.io.LogLockedException;
import org.ackmark.wal.io.PosixDisk;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restore copies a whole backup into an empty directory, or refuses. */
class RestoreTest {
  private final SimDisk backup = new SimDisk("backup");
  private final SimDisk target = new SimDisk("target");

  private void backUpStore() throws Exception {
    try (LogStore source = store(new SimDisk("live"))) {
      put(source, "a");
      source.snapshot();
      put(source, "b", "c");
      Backup.update(source, backup);
    }
  }

  private void assertNotRestored(String text, SimDisk from) {
    assertRefused(text, target, () -> Backup.restore(from, target));
  }

  private SimDisk copy() {
    return backup.crash(CrashClass.PROCESS, 0);
  }

  @Test
  void shouldNotChangeTheBackup() throws Exception {
    backUpStore();
    long operations = backup.operations();
    Backup.restore(backup, target);

    assertEquals(operations, backup.operations());
    assertEquals("abc", keys(target.crashLosingAll(CrashClass.POWER)));
  }

  @Test
  void shouldGiveEqualDigestsOnlyToEqualContents() throws Exception {
    assertEquals(digest("a", "bc"), digest("a", "bc"));
    assertNotEquals(digest("a", "bc"), digest("ab", "c"));
    backUpStore();
    assertEquals(Backup.restore(backup, target), Backup.restore(target, new SimDisk("again")));
  }

  private static long digest(String... records) throws Exception {
    SimDisk disk = new SimDisk("backup");
    try (Wal source = log(records)) {
      Backup.update(source, disk);
    }
    return Backup.restore(disk, new SimDisk("target")).digest();
  }

  @Test
  void shouldRefuseATargetThatIsNotEmpty() throws Exception {
    backUpStore();
    Backup.restore(backup, target);
    assertNotRestored("empty directory", backup);
    touch(target, "restore.unfinished");
    touch(target, "notes.txt");
    assertNotRestored("file=notes.txt", backup);
  }

  @Test
  void shouldRefuseABackupThatIsEmptyOrInUse() throws Exception {
    assertNotRestored("holds no backup", backup);
    try (Wal _ = log(backup)) {
      assertThrows(LogLockedException.class, () -> Backup.restore(backup.view(), target));
    }
    assertNotRestored("holds no backup", backup);
  }

  @Test
  void shouldRefuseDamageOrLossOfAnyFile() throws Exception {
    backUpStore();
    String segment =
        backup.list().stream()
            .filter(name -> name.startsWith("segment"))
            .sorted()
            .findFirst()
            .get();
    for (String name : List.of(segment, SnapshotName.of(1), BackupLabel.NAME)) {
      SimDisk damaged = copy();
      damaged.corrupt(name, name.equals(segment) ? 4096 + 41 : 20, 0);
      assertNotRestored("file=" + name, damaged);
    }
    SimDisk lost = copy();
    lost.delete(SnapshotName.of(1));
    assertNotRestored("snapshot is missing", lost);
    try (Wal opened = log(backup)) {
      opened.truncateAfter(2);
    }
    assertNotRestored("reached lsn=3", backup);
  }

  @Test
  void shouldRefuseASnapshotWithAnyByteChangedOrCutOff() throws Exception {
    backUpStore();
    String name = SnapshotName.of(1);
    for (int offset = 0; offset < backup.contents(name).length; offset++) {
      SimDisk changed = copy();
      changed.corrupt(name, offset, 7);
      assertNotRestored("file=" + name, changed);
      SimDisk cut = copy();
      cut.truncate(name, offset);
      assertNotRestored("file=" + name, cut);
    }
  }

  @Test
  void shouldStayUnfinishedUntilTheLastStepHasReturned() throws Exception {
    backUpStore();
    Backup.Finish failing =
        _ -> {
          touch(target, "terms");
          touch(target, "terms.new");
          SimDisk found = target.crashLosingAll(CrashClass.POWER);
          found.delete("restore.unfinished");
          assertEquals("abc", keys(found), "durable by now");
          throw new IOException("stop");
        };
    assertThrows(IOException.class, () -> Backup.restore(backup, target, failing));
    assertRefused(
        "repeat the restore", target, () -> ReplicaDirectory.asReplica(() -> log(target)));

    Backup.restore(backup, target);
    assertFalse(target.list().stream().anyMatch(name -> name.startsWith("terms")));
    assertEquals("abc", keys(target));
  }

  @Test
  void shouldRestoreAStoppedReplicaUnlessItIsInstallingASnapshot() throws Exception {
    try (Wal log = log(backup)) {
      commit(log, "a");
    }
    SimDisk installing = copy();
    Backups.markAsReplica(backup);
    Backup.restore(backup, target);
    assertFalse(target.list().contains("terms"));
    assertEquals("1: a", records(target));

    try (Wal log = log(installing)) {
      log.skipTo(8);
    }
    Backups.markAsReplica(installing);
    touch(installing, SnapshotName.temporary(7));
    assertRefused("open the replica", installing, () -> restored(installing));
  }

  @Test
  void shouldWorkOnRealDirectories(@TempDir Path root) throws Exception {
    Path copy = root.resolve("backups/daily");
    assertThrows(NoSuchFileException.class, () -> Backup.restore(copy, root.resolve("restored")));
    assertFalse(Files.exists(copy));
    Bytes large = Bytes.of(new byte[5 << 20]); // more than one part of a copy
    try (LogStore source = store(new PosixDisk(root.resolve("live")))) {
      source.put(Bytes.utf8("a"), large);
      source.snapshot();
      put(source, "b");
      Backup.update(source, copy);
      assertThrows(LogLockedException.class, () -> Backup.update(source, root.resolve("live")));
      assertThrows(BackupMismatchException.class, () -> Backup.update(source, root));
    }
    assertThrows(IOException.class, () -> Backup.restore(copy, root));
    Files.delete(copy.resolve(PosixDisk.LOCK_NAME));
    Backup.restore(copy, root.resolve("restored"));

    assertFalse(Files.exists(copy.resolve(PosixDisk.LOCK_NAME)));
    assertEquals("ab", keys(new PosixDisk(root.resolve("restored"))));
  }
}
