package org.ackmark.wal.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.ackmark.wal.Variant;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.PosixDisk;
import org.ackmark.wal.sim.Operation.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Snapshots and cleanings that nobody asked for. */
@Timeout(60)
class HousekeeperTest {
  private static final Bytes KEY = Bytes.utf8("key");
  private static final StoreOptions EVERY_TEN = StoreOptions.MANUAL.withSnapshotEveryRecords(10);

  private final Machine machine = Machine.simulated(Variant.GROUP);

  @TempDir private Path directory;

  private static void put(LogStore store, int times) throws Exception {
    for (int i = 0; i < times; i++) {
      store.put(KEY, Bytes.of(new byte[100]));
    }
  }

  private static void awaitSnapshot(LogStore store, long atLeastLsn) throws InterruptedException {
    while (store.snapshotLsn() < atLeastLsn) {
      Thread.sleep(1);
    }
  }

  @Test
  void shouldTakeASnapshotEverySoManyRecords() throws Exception {
    try (LogStore store = machine.open(EVERY_TEN)) {
      put(store, 9);
      Thread.sleep(20);
      assertEquals(0, store.snapshotLsn());
      put(store, 1);
      awaitSnapshot(store, 10);
      put(store, 10);
      awaitSnapshot(store, 20);
    }
    try (LogStore store = machine.open(EVERY_TEN)) {
      put(store, 9);
      Thread.sleep(20);
      assertEquals(20, store.snapshotLsn());
      put(store, 1);
      awaitSnapshot(store, 30);
    }
  }

  @Test
  void shouldTakeASnapshotEverySoManyBytes() throws Exception {
    try (LogStore store = machine.open(StoreOptions.MANUAL.withSnapshotEveryBytes(10_000))) {
      put(store, 80);
      Thread.sleep(20);
      assertEquals(0, store.snapshotLsn());
      put(store, 20);
      awaitSnapshot(store, 85);
    }
  }

  @Test
  @Tag("deep")
  void shouldKeepTheLogNoLargerThanTheStoreWithoutSavingALargeStoreAllTheTime() throws Exception {
    Bytes value = Bytes.of(new byte[8 << 20]);
    Disk disk = new PosixDisk(directory);
    try (LogStore store = Machine.of(disk, Variant.BUFFERED).open(StoreOptions.BOUNDED)) {
      for (int key = 0; key < 12; key++) {
        store.put(Bytes.of((byte) key), value);
        awaitSnapshot(store, key < 7 ? 0 : 8); // at 64 MiB
      }
      for (int puts = 4; puts < 12; puts++) {
        Thread.sleep(5);
        assertEquals(8, store.snapshotLsn(), "puts=" + puts);
        store.put(Bytes.of((byte) 0), value);
      }
      awaitSnapshot(store, 20);
    }
  }

  @Test
  void shouldNotKeepTheSnapshotOfAStoreThatHasShrunkNorSaveItAllTheTime() throws Exception {
    try (LogStore store = machine.open()) {
      for (int key = 0; key < 8; key++) {
        store.put(Bytes.of((byte) key), Bytes.of(new byte[600_000]));
      }
      store.snapshot();
    }
    long[] snapshotLsns = {8, 8, 8, 12, 12, 14, 14, 16};
    try (LogStore store = machine.open(StoreOptions.BOUNDED)) {
      for (int key = 0; key < 8; key++) {
        store.delete(Bytes.of((byte) key));
        awaitSnapshot(store, snapshotLsns[key]);
        assertEquals(snapshotLsns[key], store.snapshotLsn());
      }
      put(store, 100);
      assertEquals(16, store.snapshotLsn());
    }
  }

  @Test
  void shouldCountTheRecordsThatAnOpeningReplayed() throws Exception {
    try (LogStore store = machine.open()) {
      put(store, 25);
    }
    try (LogStore store = machine.open(EVERY_TEN)) {
      awaitSnapshot(store, 25);
    }
  }

  @Test
  void shouldKeepAFailureForWhoeverAsksAndTryAgainWithTheNextRecords() throws Exception {
    try (LogStore store = machine.open(EVERY_TEN)) {
      while (segments() < 2) { // else the log's thread may meet the failure, as it makes the next
        Thread.sleep(1);
      }
      machine.simDisk().faults().fail(Kind.CREATE, 1);
      put(store, 10);
      while (store.housekeepingFailure().isEmpty()) {
        Thread.sleep(1);
      }
      assertEquals(0, store.snapshotLsn());
      put(store, 10);
      awaitSnapshot(store, 20);
      while (store.housekeepingFailure().isPresent()) {
        Thread.sleep(1);
      }
    }
  }

  /** Such as too little memory for one snapshot; the log must not grow for ever after that. */
  @Test
  void shouldKeepAnErrorLikeAnyFailureAndTryAgain() throws Exception {
    AtomicBoolean broken = new AtomicBoolean(true);
    LowWaterMark breaking =
        (snapshotLsn, _) -> {
          if (broken.getAndSet(false)) {
            throw new OutOfMemoryError("injected");
          }
          return snapshotLsn + 1;
        };
    try (LogStore store = machine.open(EVERY_TEN.withLowWaterMark(breaking))) {
      put(store, 10);
      while (store.housekeepingFailure().isEmpty()) {
        Thread.sleep(1);
      }
      String failure = store.housekeepingFailure().get().getMessage();
      assertTrue(failure.contains("injected"), failure);
      put(store, 10);
      awaitSnapshot(store, 20);
    }
  }

  @Test
  void shouldCleanTheLogAsTimePasses() throws Exception {
    AtomicLong nowNs = new AtomicLong();
    StoreOptions options =
        StoreOptions.MANUAL
            .withLowWaterMark(LowWaterMark.keeping(Duration.ofHours(1)))
            .withCleanEvery(Duration.ofMillis(1))
            .withClockNs(nowNs::get);
    try (LogStore store = machine.open(options)) {
      put(store, 1_000);
      store.snapshot();
      long before = segments();
      assertTrue(before > 2, "segments=" + before);
      nowNs.set(Duration.ofHours(1).toNanos());
      while (segments() >= before) { // nobody writes, and nobody asks for it
        Thread.sleep(1);
      }
    }
  }

  private long segments() throws Exception {
    return machine.disk().list().stream().filter(name -> name.startsWith("segment-")).count();
  }

  @Test
  void shouldEndWithTheStore() throws Exception {
    Set<Thread> before = threads(); // of stores that other tests left open
    LogStore store = machine.open(EVERY_TEN.withCleanEvery(Duration.ofMillis(1)));
    put(store, 100);
    assertFalse(before.containsAll(threads()), "the control");
    store.close();
    assertTrue(before.containsAll(threads()));
  }

  private static Set<Thread> threads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().equals("ackmark-store"))
        .collect(Collectors.toSet());
  }

  @Test
  void shouldRefuseIntervalsThatCannotBe() {
    StoreOptions defaults = StoreOptions.MANUAL;
    assertRefused(() -> defaults.withSnapshotEveryRecords(-1));
    assertRefused(() -> defaults.withSnapshotEveryBytes(-1));
    assertRefused(() -> defaults.withCleanEvery(Duration.ofNanos(-1)));
  }

  private static void assertRefused(Runnable action) {
    assertThrows(IllegalArgumentException.class, action::run);
  }
}
