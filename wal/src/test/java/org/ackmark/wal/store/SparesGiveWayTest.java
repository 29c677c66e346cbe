package org.ackmark.wal.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalClosedException;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.NoSpaceException;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Spare segments never keep a file that is needed off the disk. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SparesGiveWayTest {
  private static final int SEGMENT_BYTES = 64 << 10;
  private static final int SPARES = 8;
  private static final Bytes KEY = Bytes.utf8("key");
  private static final Bytes VALUE = Bytes.of(new byte[SEGMENT_BYTES / 2]);

  private final SimDisk disk = new SimDisk("sim");

  private static WalOptions options(Preallocation preallocation) {
    return WalOptions.of(Variant.GROUP)
        .withSegmentBytes(SEGMENT_BYTES)
        .withBufferBytes(1 << 20)
        .withPreallocation(preallocation, SPARES);
  }

  private static LogStore open(SimDisk disk, Preallocation preallocation) throws IOException {
    return LogStore.open(disk, LogOpener.of(options(preallocation)), StoreOptions.MANUAL);
  }

  /** Leaves a closed store of three values, whose cleaned segments have become spares. */
  private void writeAndClean(Preallocation preallocation) throws Exception {
    try (LogStore store = open(disk, preallocation)) {
      for (int i = 0; i < 2 * SPARES; i++) {
        store.put(Bytes.utf8("key" + i % 3), VALUE);
      }
      store.snapshot();
    }
  }

  private void fillDisk() {
    disk.faults().capacity(disk.usedBytes());
  }

  private long spares() throws IOException {
    return disk.list().stream().filter(name -> name.matches("(spare|prepared)-.*")).count();
  }

  @ParameterizedTest
  @CsvSource({"PREPARED,false", "PREPARED,true", "RECYCLED,false", "RECYCLED,true"})
  void shouldNotRefuseASnapshot(Preallocation preallocation, boolean fullWhenOpened)
      throws Exception {
    writeAndClean(preallocation);
    if (fullWhenOpened) {
      fillDisk();
    }
    try (LogStore store = open(disk, preallocation)) {
      store.put(KEY, VALUE);
      fillDisk();

      assertEquals(store.visibleLsn(), store.snapshot());

      try (LogStore again = open(disk.crashLosingAll(CrashClass.POWER), preallocation)) {
        assertEquals(store.snapshotLsn(), again.snapshotLsn());
        assertEquals(VALUE, again.get(KEY).orElseThrow());
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"PREPARED", "RECYCLED"})
  void shouldNotRefuseASegmentForALargeRecord(Preallocation preallocation) throws Exception {
    writeAndClean(preallocation);
    Bytes large = Bytes.of(new byte[3 * SEGMENT_BYTES]);
    try (LogStore store = open(disk, preallocation)) {
      fillDisk();

      store.put(KEY, large);

      try (LogStore again = open(disk.crashLosingAll(CrashClass.POWER), preallocation)) {
        assertEquals(large, again.get(KEY).orElseThrow());
      }
    }
  }

  @Test
  void shouldRefuseASnapshotThatIsLargerThanTheSpares() throws Exception {
    try (LogStore store = open(disk, Preallocation.PREPARED)) {
      store.put(KEY, Bytes.of(new byte[3 * SPARES * SEGMENT_BYTES]));
      fillDisk();

      assertThrows(NoSpaceException.class, store::snapshot);

      store.put(KEY, KEY);
    }
  }

  @Test
  void shouldMakeSparesAgainAfterCleaning() throws Exception {
    try (Wal log = Wal.open(disk, options(Preallocation.PREPARED))) {
      assertTrue(log.releaseSpares());
      assertEquals(0, spares());
      assertTrue(log.releaseSpares(), "another writer may have failed at the same time");

      for (int i = 0; i < 3; i++) {
        log.commit(log.append(ByteBuffer.allocate(SEGMENT_BYTES / 2)));
      }
      log.truncateBefore(log.durableLsn());
      log.commit(log.append(ByteBuffer.allocate(SEGMENT_BYTES / 2)));

      while (spares() < SPARES) {
        Thread.sleep(1);
      }
    }
  }

  @Test
  void shouldSayWhenAnotherAttemptIsInVain() throws Exception {
    Wal log = Wal.open(disk, options(Preallocation.RECYCLED));
    assertFalse(log.releaseSpares());
    log.close();
    assertThrows(WalClosedException.class, log::releaseSpares);
  }
}
