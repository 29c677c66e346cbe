package org.ackmark.wal.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.wal.ForwardingWal;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.directory.BoundedMark;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.ForwardingDisk;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.io.PosixDisk;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The default options bound the log, but not at the cost of a history that others have kept. */
@Timeout(60)
class DefaultStoreTest {
  private static final Bytes KEY = Bytes.utf8("key");
  private static final Bytes LARGE = Bytes.of(new byte[16 << 20]);
  private static final int RECORDS_UNTIL_DUE = 4;

  private Machine machine; // with real files, because the simulated disk is slow for 64 MiB

  @BeforeEach
  void useRealFiles(@TempDir Path directory) throws IOException {
    machine = Machine.of(new PosixDisk(directory), Variant.BUFFERED);
  }

  private static void makeDue(LogStore store) throws Exception {
    for (int i = 0; i < RECORDS_UNTIL_DUE; i++) {
      store.put(KEY, LARGE);
    }
  }

  /** Needs no waiting, because a snapshot that is due at the opening precedes the closing. */
  private static LogStore openedAndClosed(Machine machine, StoreOptions options)
      throws IOException {
    try (LogStore store = machine.open(options)) {
      return store;
    }
  }

  @Test
  void shouldNotTakeItsOwnLogForHistoryWhenItsFirstSnapshotNeverCame() throws Exception {
    Disk failing =
        new ForwardingDisk(machine.disk()) {
          @Override
          public LogFile create(String name, FileMethod method) throws IOException {
            if (SnapshotName.isTemporary(name)) {
              throw new IOException("planned");
            }
            return super.create(name, method);
          }
        };
    SimDisk backup = new SimDisk("backup");
    try (LogStore store = LogStore.open(failing, machine.opener(), StoreOptions.DEFAULTS)) {
      store.put(KEY, KEY);
      Backup.update(store, backup);
      makeDue(store);
      store.delete(KEY); // keeps the snapshot small
    }
    long lastLsn = RECORDS_UNTIL_DUE + 2;
    assertEquals(lastLsn, openedAndClosed(machine, StoreOptions.DEFAULTS).snapshotLsn());

    try (Wal log = machine.opener().open(machine.disk(), 0)) {
      assertEquals(lastLsn + 1, log.firstLsn());
      assertThrows(IllegalArgumentException.class, () -> log.replay(1, (_, _) -> {}));
      assertEquals(lastLsn, Backup.update(log, backup), "it continues across the cleaning");
    }
  }

  @Test
  void shouldNotLoseItsMarkInAPowerCut() throws Exception {
    Machine simulated = Machine.simulated(Variant.GROUP);
    simulated.open(StoreOptions.MANUAL).close(); // an empty log is no history
    try (LogStore _ = simulated.open(StoreOptions.DEFAULTS)) {
      Disk found = simulated.simDisk().crashLosingAll(CrashClass.POWER);
      assertTrue(found.list().contains(BoundedMark.NAME));
    }
  }

  /** A program may pass its records on, and only then ask for a snapshot. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNotDeleteAHistoryThatOtherOptionsHaveKeptUntilItIsAskedTo(boolean cleaned)
      throws Exception {
    openedAndClosed(machine, StoreOptions.DEFAULTS);
    try (LogStore store = machine.open(StoreOptions.MANUAL)) {
      store.put(KEY, KEY);
    }
    try (LogStore store = machine.open(StoreOptions.DEFAULTS)) {
      assertEquals(cleaned ? 1 : 0, cleaned ? store.snapshot() : store.snapshotLsn());
      assertEquals(Optional.empty(), store.housekeepingFailure(), "nothing is due yet");
      makeDue(store);
      store.delete(KEY); // keeps the snapshot small
    }
    LogStore keeping = openedAndClosed(machine, StoreOptions.DEFAULTS);
    assertEquals(cleaned ? 1 : 0, keeping.snapshotLsn());
    String message = keeping.housekeepingFailure().orElseThrow().getMessage();
    assertTrue(message.contains("StoreOptions.MANUAL"), message);

    assertEquals(
        RECORDS_UNTIL_DUE + 2, openedAndClosed(machine, StoreOptions.BOUNDED).snapshotLsn());
    assertTrue(BoundedMark.isIn(machine.disk()), "the default options go on from here");
  }

  @Test
  void shouldNotLetARestoredStoreGrowForEver() throws Exception {
    SimDisk backup = new SimDisk("backup");
    try (LogStore store = Machine.simulated(Variant.GROUP).open(StoreOptions.DEFAULTS)) {
      store.put(KEY, KEY);
      Backup.update(store, backup);
    }
    Backup.restore(backup, machine.disk());
    try (LogStore store = machine.open(StoreOptions.DEFAULTS)) {
      makeDue(store);
    }
    assertTrue(openedAndClosed(machine, StoreOptions.DEFAULTS).snapshotLsn() > 0);
  }

  @Test
  void shouldNotStopItsSnapshotsAfterACloseThatWasRefused() throws Exception {
    Wal[] log = new Wal[1];
    LogOpener opener = (disk, durableLsn) -> log[0] = machine.opener().open(disk, durableLsn);
    StoreOptions options = StoreOptions.DEFAULTS.withSnapshotEveryRecords(2);
    try (LogStore store = LogStore.open(machine.disk(), opener, options)) {
      store.put(KEY, KEY);
      log[0].replay(1, (_, _) -> assertThrows(IllegalStateException.class, store::close));
      store.put(KEY, KEY);
      while (store.snapshotLsn() == 0) {
        Thread.sleep(1);
      }
    }
  }

  @Test
  void shouldNotKeepAHistoryAgainstAnIntervalThatWasAskedFor() throws Exception {
    try (LogStore store = machine.open(StoreOptions.MANUAL)) {
      store.put(KEY, KEY);
    }
    StoreOptions asked = StoreOptions.DEFAULTS.withSnapshotEveryRecords(1);
    assertEquals(1, openedAndClosed(machine, asked).snapshotLsn());
  }

  /** A third-party log may be unable to continue from a snapshot, and this one to sync. */
  @Test
  void shouldNotTrySnapshotsOnALogWithoutADirectory() throws Exception {
    Machine memory = new Machine(machine.disk(), LogOpener.of(WalOptions.of(Variant.MEMORY)));
    List<Thread> before = housekeepers();
    try (LogStore _ = memory.open(StoreOptions.DEFAULTS)) {
      assertTrue(before.containsAll(housekeepers()));
    }
    assertFalse(machine.disk().list().contains(BoundedMark.NAME));
  }

  private static List<Thread> housekeepers() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().equals("ackmark-store"))
        .toList();
  }

  /** As a replicated log does whose followers get no snapshots. */
  @Test
  void shouldNotCollectSnapshotsBesideALogThatRefusesEveryCleaning() throws Exception {
    Disk disk = machine.disk();
    LogOpener refusing =
        (shared, durableLsn) ->
            new ForwardingWal(machine.opener().open(shared, durableLsn)) {
              @Override
              public void truncateBefore(long lsn) throws IOException {
                throw new IOException("refused");
              }
            };
    try (LogStore store = LogStore.open(disk, refusing, StoreOptions.DEFAULTS)) {
      for (int i = 0; i < 3; i++) {
        store.put(KEY, KEY);
        assertThrows(IOException.class, store::snapshot);
      }
    }
    assertEquals(List.of(3L), new SnapshotFiles(disk).lsnsDescending());
  }
}
