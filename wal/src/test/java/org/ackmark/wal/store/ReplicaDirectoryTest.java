package org.ackmark.wal.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.ackmark.wal.store.Backups.commit;
import static org.ackmark.wal.store.Backups.keys;
import static org.ackmark.wal.store.Backups.log;
import static org.ackmark.wal.store.Backups.put;
import static org.ackmark.wal.store.Backups.records;
import static org.ackmark.wal.store.Backups.store;
import static org.ackmark.wal.store.Backups.touch;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.directory.ReplicaDirectory;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.PosixDisk;
import org.ackmark.wal.io.ReadOnlyLogException;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Without its replica, a replica's directory can be read but not changed. */
class ReplicaDirectoryTest {
  private static final String RECEIVING = SnapshotName.temporary(9);

  private final SimDisk disk = new SimDisk("replica");

  /**
   * Leaves an old snapshot, a newer one whose records remain, and a copy that is being received.
   */
  private void fillStore() throws Exception {
    StoreOptions keeping = StoreOptions.MANUAL.withLowWaterMark((_, _) -> 1);
    try (LogStore store = Machine.of(disk, Variant.GROUP).open(keeping)) {
      put(store, "a");
      disk.link(SnapshotName.of(store.snapshot()), "old");
      put(store, "b");
      store.snapshot();
      put(store, "c");
    }
    disk.rename("old", SnapshotName.of(1));
    touch(disk, RECEIVING);
    Backups.markAsReplica(disk);
  }

  private void forbidChangesOfSnapshots() {
    disk.hook(step ->
        assertFalse(step.kind().changes() && step.name().startsWith("snapshot"), step.toString()));
  }

  @Test
  void shouldRefuseEveryChangeToTheLog() throws Exception {
    Backups.markAsReplica(disk);
    try (Wal own = ReplicaDirectory.asReplica(() -> log(disk))) {
      commit(own, "a", "b");
    }
    SimDisk backup = new SimDisk("backup");
    try (Wal log = log(disk)) {
      assertThrows(ReadOnlyLogException.class, () -> log.append(UTF_8.encode("x")));
      assertThrows(ReadOnlyLogException.class, () -> log.tryAppend(UTF_8.encode("x")));
      assertThrows(ReadOnlyLogException.class, () -> log.truncateBefore(2));
      assertThrows(ReadOnlyLogException.class, () -> log.truncateAfter(1));
      assertThrows(ReadOnlyLogException.class, () -> log.skipTo(5));
      Backup.update(log, backup);
    }
    assertEquals("1: a b", records(disk));
    assertEquals("1: a b", records(backup));
  }

  @Test
  void shouldChangeNoSnapshotEvenBehindAWrapper() throws Exception {
    fillStore();
    forbidChangesOfSnapshots();
    SimDisk backup = new SimDisk("backup");
    Machine wrapped = new Machine(disk, (own, _) -> Backups.wrapped(log(own), _ -> {}));
    try (LogStore store = wrapped.open(StoreOptions.MANUAL.withSnapshotEveryRecords(1))) {
      assertThrows(ReadOnlyLogException.class, () -> put(store, "x"));
      assertThrows(ReadOnlyLogException.class, store::snapshot);
      assertThrows(ReadOnlyLogException.class, store::clean);
      Backup.update(store, backup);
      assertTrue(store.housekeepingFailure().isEmpty());
    }
    assertEquals("abc", keys(backup));
  }

  @Test
  void shouldKeepACopyThatIsBeingReceivedFromAStoreInMemory() throws Exception {
    Backups.markAsReplica(disk);
    touch(disk, RECEIVING);
    forbidChangesOfSnapshots();
    Machine.of(disk, Variant.MEMORY).open().close();
  }

  @Test
  void shouldLetTheStoreOfTheReplicatedLogWork() throws Exception {
    fillStore();
    LogOpener replicated =
        (own, _) -> Backups.wrapped(ReplicaDirectory.asReplica(() -> log(own)), _ -> {});
    try (LogStore store = new Machine(disk, replicated).open()) {
      assertFalse(disk.list().contains(RECEIVING));
      put(store, "d");
      assertEquals(4, store.snapshot());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "A", "The terms of use, which are longer than the shortest term file."})
  void shouldNotTakeAnApplicationsFileForATermFile(String content, @TempDir Path root)
      throws Exception {
    Disk live = new PosixDisk(root.resolve("live"));
    Disk backup = new PosixDisk(root.resolve("backup"));
    assertTrue(Files.writeString(root.resolve("live/terms"), content).toFile().setReadOnly());
    try (LogStore store = store(live)) {
      put(store, "a");
      store.snapshot();
      Backup.update(store, backup);
      Files.writeString(root.resolve("backup/terms"), content);
      Files.writeString(root.resolve("backup/terms.txt"), content);
      put(store, "b");
      Backup.update(store, backup);
    }
    assertEquals("ab", keys(Backups.restored(backup)));
  }
}
