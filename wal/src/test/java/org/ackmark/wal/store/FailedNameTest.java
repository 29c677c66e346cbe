package org.ackmark.wal.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalFailedException;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Test;

/** A directory's sync fails once; the next succeeds, and does not make up for it. */
class FailedNameTest {
  private static final int RECORDS = 20;
  private static final int MORE_THAN_TWO_SEGMENTS = 200; // of 64 KiB, with 1 KiB each

  private static LogStore open(SimDisk disk) throws IOException {
    return LogStore.open(disk, LogOpener.of(WalOptions.of(Variant.GROUP)), StoreOptions.MANUAL);
  }

  @Test
  void shouldNotCleanTheLogForASnapshotWhoseNameAnEarlierProcessFailedToSync() throws Exception {
    SimDisk disk = new SimDisk("failing");
    LogStore failing = open(disk); // its process dies without closing it
    for (int i = 0; i < RECORDS; i++) {
      failing.put(Bytes.utf8("key-" + i), Bytes.utf8("value"));
    }
    disk.hook(operation -> {
      if (operation.kind() == Operation.Kind.RENAME && operation.name().startsWith("snapshot")) {
        disk.faults().fail(Operation.Kind.SYNC_DIRECTORY, 1);
      }
    });
    assertThrows(IOException.class, failing::snapshot);
    disk.hook(operation -> {});
    SimDisk next = disk.crash(CrashClass.PROCESS, 0);
    try (LogStore store = open(next)) {
      store.snapshot();
    }
    try (LogStore store = open(next.crashLosingAll(CrashClass.POWER))) {
      assertEquals(RECORDS, store.visibleLsn());
    }
  }

  /** A snapshot's sync and the log's own are syncs of one directory. */
  @Test
  void shouldNotGoOnInASegmentWhoseNameASnapshotFailedToSync() throws Exception {
    SimDisk disk = new SimDisk("failing");
    WalOptions small = WalOptions.of(Variant.GROUP).withSegmentBytes(64 << 10);
    long acknowledgedLsn = 0;
    try (LogStore store = LogStore.open(disk, LogOpener.of(small), StoreOptions.MANUAL)) {
      store.put(Bytes.utf8("key"), Bytes.utf8("value"));
      SnapshotTest.awaitNextSegment(disk); // else its thread may meet the failure
      disk.faults().fail(Operation.Kind.SYNC_DIRECTORY, 1);
      assertThrows(IOException.class, store::snapshot);
      for (int i = 0; i < MORE_THAN_TWO_SEGMENTS; i++) {
        store.put(Bytes.utf8("key-" + i), Bytes.of(new byte[1 << 10]));
        acknowledgedLsn = store.visibleLsn();
      }
      fail("no segment can be made after that failure, but the log goes on");
    } catch (WalFailedException expected) {
      // no further segment could be made
    }
    try (LogStore store = open(disk.crashLosingAll(CrashClass.POWER))) {
      assertTrue(acknowledgedLsn <= store.visibleLsn(), "acknowledged lsn=" + acknowledgedLsn);
    }
  }
}
