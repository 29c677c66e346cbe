package org.ackmark.quorum.log;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.ForwardingDisk;
import org.ackmark.wal.io.ForwardingFile;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The continuous check of a snapshot finds damage on the device, and nothing else. */
class StoredSnapshotTest {
  private final SimDisk disk = new SimDisk("replica");
  private Wal log;
  private LogStore store;

  @BeforeEach
  void open() throws Exception {
    log = Wal.open(disk, WalOptions.of(Variant.SYNC).withSegmentBytes(16 << 10));
    store = LogStore.open(disk, (_, _) -> log, StoreOptions.MANUAL);
    snapshot();
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  private void snapshot() throws Exception {
    store.put(Bytes.utf8("key"), Bytes.utf8("value"));
    store.snapshot();
  }

  private static void tick(StoredSnapshot stored, int times) {
    for (int i = 0; i < times; i++) {
      stored.tick();
    }
  }

  @Test
  void shouldNotTakeAShortageOfDescriptorsForDamageButReportALongOne() throws Exception {
    StoredSnapshot stored = new StoredSnapshot(disk, log, Runnable::run);
    disk.hook(step -> {
      if (step.kind() == Operation.Kind.OPEN && step.name().startsWith("snapshot")) {
        throw new IOException("Too many open files");
      }
    });
    tick(stored, 100);
    assertEquals(1, stored.lsn());
    assertEquals(Optional.empty(), stored.trouble());

    tick(stored, 200);
    assertEquals(
        Optional.of("its snapshot can't be checked: Too many open files"), stored.trouble());

    disk.hook(_ -> {});
    tick(stored, 5);
    assertEquals(Optional.empty(), stored.trouble());
    assertEquals(0, stored.losses());
  }

  @Test
  void shouldNotReportASnapshotThatIsReplacedDuringItsCheck() throws Exception {
    StoredSnapshot stored = new StoredSnapshot(disk, log, Runnable::run);
    disk.hook(step -> {
      if (step.kind() == Operation.Kind.OPEN && step.name().equals(SimDamage.snapshotName(1))) {
        assertDoesNotThrow(this::snapshot);
      }
    });
    stored.examine(0);

    assertEquals(2, stored.lsn());
    assertEquals(Optional.empty(), stored.trouble());
  }

  @Test
  void shouldFindDamageThatThePageCacheHides() throws Exception {
    Disk rotten =
        new ForwardingDisk(disk) {
          @Override
          protected LogFile wrap(LogFile file, String name, FileMethod method) {
            return new ForwardingFile(file) {
              @Override
              public void evict() throws IOException {
                disk.corrupt(name, 40, 0);
              }
            };
          }
        };
    StoredSnapshot stored = new StoredSnapshot(rotten, log, Runnable::run);
    assertEquals(1, stored.lsn());

    tick(stored, 5);
    assertEquals(0, stored.lsn());
    assertTrue(stored.fatalDamage().isPresent());
  }

  @Test
  void shouldNotTrustForEverASnapshotThatCannotBeOpened() throws Exception {
    StoredSnapshot stored = new StoredSnapshot(disk, log, Runnable::run);
    disk.hook(step -> {
      if (step.kind() == Operation.Kind.OPEN && step.name().startsWith("snapshot")) {
        throw new IOException("Structure needs cleaning");
      }
    });
    tick(stored, 310);

    assertTrue(stored.fatalDamage().isPresent());
    assertTrue(new StoredSnapshot(disk, log, Runnable::run).fatalDamage().isPresent());
  }

  @Test
  void shouldReadOnlyOnceAfterEachRest() throws Exception {
    Duration rest = Rules.CORRECT.snapshotRest(Workers.threads("unused"));
    AtomicLong nowNs = new AtomicLong();
    AtomicLong passes = new AtomicLong();
    Disk counting =
        new ForwardingDisk(disk) {
          @Override
          protected LogFile wrap(LogFile file, String name, FileMethod method) {
            return new ForwardingFile(file) {
              @Override
              public void evict() {
                passes.incrementAndGet();
              }
            };
          }
        };
    StoredSnapshot stored = new StoredSnapshot(counting, log, Runnable::run, rest, nowNs::get);
    for (int hour = 0; hour <= 24; hour++) {
      nowNs.set(Duration.ofHours(hour).toNanos());
      tick(stored, 100);
      assertEquals(hour / 6, passes.get());
    }

    nowNs.addAndGet(rest.toNanos() - 1);
    snapshot();
    tick(stored, 100);
    assertEquals(2, stored.lsn());
    nowNs.incrementAndGet();
    tick(stored, 100);
    assertEquals(4, passes.get(), "a new snapshot begins with a rest");

    stored.suspect();
    tick(stored, 100);
    assertEquals(5, passes.get());
  }
}
