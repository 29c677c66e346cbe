package org.ackmark.wal.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.ackmark.wal.Wal;
import org.ackmark.wal.io.NoSpaceException;
import org.ackmark.wal.segment.StoredLog;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A store's backup can be continued, however often the store was opened since. */
class RestartedSourceTest {
  private static final int OPENINGS = 250;

  private final SimDisk live = new SimDisk("live");
  private final SimDisk backup = new SimDisk("backup");

  private static void runJob(SimDisk disk, int times) throws Exception {
    for (int i = 0; i < times; i++) {
      try (LogStore store = Backups.store(disk)) {
        store.put(Bytes.utf8("a"), Bytes.utf8(UUID.randomUUID().toString()));
        store.snapshot();
      }
    }
  }

  private static long update(SimDisk source, SimDisk target) throws IOException {
    try (LogStore store = Backups.store(source)) {
      return Backup.update(store, target);
    }
  }

  private List<String> points() throws IOException {
    return live.list().stream().filter(name -> name.startsWith("backup-")).toList();
  }

  @Test
  void shouldNotForgetARareBackupBesideAFrequentOne() throws Exception {
    SimDisk frequent = new SimDisk("frequent");
    runJob(live, 1);
    update(live, backup);
    for (int i = 0; i < 2; i++) {
      update(live, frequent);
      runJob(live, OPENINGS / 2);
    }

    assertEquals(1 + OPENINGS, update(live, backup));
    assertEquals(2, points().size());
  }

  @ParameterizedTest
  @CsvSource({"false, older copy", "true, has replaced its record"})
  void shouldNotLetAnOlderCopyReplaceTheBackup(boolean keepsPoint, String reason) throws Exception {
    runJob(live, 1);
    SimDisk older = live.crash(CrashClass.PROCESS, 0);
    runJob(live, 1);
    update(live, backup);
    if (keepsPoint) {
      Backups.touch(older, points().getFirst());
    }
    runJob(older, OPENINGS);

    Backups.assertRefused(reason, backup, () -> update(older, backup));
  }

  @Test
  void shouldNeitherGatherPointsWithoutEndNorFailForLackOfRoomForOne() throws Exception {
    try (LogStore store = Backups.store(live)) {
      Backups.put(store, "a");
      for (int i = 0; i < 55; i++) {
        Backup.update(store, new SimDisk("abandoned"));
      }
      assertEquals(50, points().size());

      live.hook(step -> {
        if (step.name().startsWith("backup-")) {
          throw new NoSpaceException("full");
        }
      });
      assertEquals(1, Backup.update(store, backup));
    }
  }

  /** Fails an update when it has copied all records. */
  private void failBeforeTheLastLabel(Wal log) {
    AtomicInteger labels = new AtomicInteger();
    backup.hook(step -> {
      if (step.kind() == Operation.Kind.RENAME
          && step.name().equals(BackupLabel.TEMPORARY)
          && labels.incrementAndGet() == 2) {
        throw new NoSpaceException("full");
      }
    });
    assertThrows(NoSpaceException.class, () -> Backup.update(log, backup));
    backup.hook(_ -> {});
  }

  @Test
  void shouldRepeatAnInterruptedUpdateAfterASnapshotButNotFromAnOlderCopy() throws Exception {
    runJob(live, 1);
    update(live, backup);
    SimDisk older = live.crash(CrashClass.PROCESS, 0);
    runJob(older, 2);
    try (Wal log = Backups.log(live);
        LogStore store = LogStore.open(live, (_, _) -> log, StoreOptions.MANUAL);
        Wal other = Backups.log(older)) {
      Backups.put(store, "b", "c");
      failBeforeTheLastLabel(log);
      store.snapshot();
      Backups.assertRefused("interrupted", backup, () -> Backup.update(other, backup));
      failBeforeTheLastLabel(log);

      assertEquals(3, Backup.update(log, backup));
    }
    assertEquals(2, StoredLog.read(backup).firstLsn());
    assertEquals("abc", Backups.keys(Backups.restored(backup)));
  }
}
