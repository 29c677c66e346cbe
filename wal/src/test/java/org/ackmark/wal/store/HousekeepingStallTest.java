package org.ackmark.wal.store;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.wal.Level;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Seeds;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.format.SegmentName;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.io.NoSpaceException;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A write must not wait for work that its level does not need. */
@Timeout(60)
class HousekeepingStallTest {
  private static final WalOptions LARGE_SEGMENTS =
      WalOptions.of(Variant.GROUP)
          .withSegmentBytes(5 << 20)
          .withPreallocation(Preallocation.RECYCLED, 1);

  private final SimDisk disk = new SimDisk("log");

  private Wal open(long segmentBytes) throws IOException {
    return Wal.open(disk, WalOptions.of(Variant.BUFFERED).withSegmentBytes(segmentBytes));
  }

  private static CompletableFuture<IOException> write(Wal log, Level level) throws IOException {
    CompletableFuture<IOException> outcome = new CompletableFuture<>();
    log.await(log.append(ByteBuffer.allocate(8)), level, (_, failure) -> outcome.complete(failure));
    return outcome;
  }

  @Test
  void shouldAcknowledgeWritesWhileAnotherListenerWaitsForASync() throws Exception {
    try (Wal log = open(64 << 10);
        HeldSyncs syncs = new HeldSyncs()) {
      disk.hook(it -> {
        if (!Thread.currentThread().getName().equals("ackmark-segments")) {
          syncs.before(it);
        }
      });
      syncs.hold();
      CompletableFuture<IOException> synced = write(log, Level.SYNCED);
      syncs.awaitHeld();
      assertNull(write(log, Level.WRITTEN).get());
      assertFalse(synced.isDone());
    }
  }

  @Test
  void shouldWriteTheRecordOfAListenerThatBlocks() throws Exception {
    CompletableFuture<Void> released = new CompletableFuture<>();
    try (Wal log = open(64 << 10);
        Closeable _ = () -> released.complete(null)) {
      log.commit(
          log.append(ByteBuffer.allocate(8)),
          (_, _) -> {
            var _ = assertDoesNotThrow(() -> write(log, Level.WRITTEN));
            released.join();
          });
      while (log.writtenLsn() < 2) {
        Thread.sleep(1);
      }
      assertFalse(released.isDone());
    }
  }

  @Test
  void shouldFreeSegmentsInStepsAndSurviveACrashAtEach() throws Exception {
    CompletableFuture<Void> shrunk = new CompletableFuture<>();
    try (Wal log = Wal.open(disk, LARGE_SEGMENTS)) {
      fillFiveSegments(log);
      disk.hook(it -> {
        if (it.kind().changes() && it.kind() != Operation.Kind.WRITE) {
          long seed = Seeds.nth(Seeds.of(getClass()), disk.operations());
          assertRecovers(disk.crash(CrashClass.POWER, seed), shrunk);
        }
        if (it.kind() == Operation.Kind.RESIZE && it.lengthBytes() == 1 << 20) {
          assertRecovers(disk.crashLosingAll(CrashClass.POWER), shrunk);
          shrunk.complete(null);
        }
      });
      log.truncateBefore(5);
      shrunk.get();
    }
    shrunk.get();
    assertTrue(spares(disk) <= 1);
  }

  /** Reports to {@code outcome}, because the log may tolerate what its disk throws. */
  private static void assertRecovers(SimDisk crashed, CompletableFuture<?> outcome) {
    try {
      try (Wal log = Wal.open(crashed, LARGE_SEGMENTS)) {
        assertEquals(5, log.replay(5, (_, record) -> assertEquals(3 << 20, record.remaining())));
      }
      assertTrue(spares(crashed) <= 1);
    } catch (IOException | AssertionError e) {
      outcome.obtrudeException(e);
    }
  }

  @ParameterizedTest
  @CsvSource({"OPEN", "RESIZE"})
  void shouldDeleteASegmentAtOnceIfItCanNotShrink(Operation.Kind failing) throws Exception {
    CompletableFuture<Void> refused = new CompletableFuture<>();
    try (Wal log = Wal.open(disk, LARGE_SEGMENTS)) {
      fillFiveSegments(log);
      disk.hook(it -> {
        if (it.kind() == failing && it.name().equals(SegmentName.spare(3))) {
          refused.complete(null);
          throw new NoSpaceException("No space left on device");
        }
      });
      log.truncateBefore(5);
      refused.get();
    }
    assertTrue(spares(disk) <= 1);
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void shouldReportAFailedSyncOfASegmentThatIsBeingFreed(boolean closing) throws Exception {
    Wal log = Wal.open(disk, LARGE_SEGMENTS);
    fillFiveSegments(log);
    CompletableFuture<Void> shrunk = new CompletableFuture<>();
    disk.hook(it -> {
      if (it.kind() == Operation.Kind.RESIZE && it.lengthBytes() == 3 << 20) {
        shrunk.complete(null);
      } else if (it.kind() == Operation.Kind.SYNC
          && shrunk.isDone()
          && SegmentName.spareNumber(it.name()).isPresent()) {
        LockSupport.parkNanos(50_000_000); // the caller has begun by then
        throw new IOException("Input/output error");
      }
    });
    log.truncateBefore(5);
    shrunk.get();
    assertThrows(IOException.class, closing ? log::close : () -> log.truncateAfter(4));
    try {
      log.close();
    } catch (IOException _) {
      // the same failure
    }
  }

  private static void fillFiveSegments(Wal log) throws Exception {
    for (int n = 0; n < 5; n++) {
      log.commit(log.append(ByteBuffer.allocate(3 << 20)));
    }
  }

  private static long spares(Disk disk) throws IOException {
    return disk.list().stream().filter(it -> SegmentName.spareNumber(it).isPresent()).count();
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "1000, 10"})
  void shouldSyncASnapshotInSmallSlicesOnlyBesideABusyLog(long loggedBytes, int minSyncs)
      throws Exception {
    TableEditor editor = new TableEditor(StoreState.EMPTY.table());
    editor.apply(StoreRecord.cells(Batch.put(Bytes.utf8("k"), Bytes.of(new byte[3 << 20]))));
    AtomicLong logged = new AtomicLong();
    AtomicInteger syncs = new AtomicInteger();
    disk.hook(it -> syncs.addAndGet(it.kind() == Operation.Kind.SYNC ? 1 : 0));
    try (LogFile file = disk.create("copy", FileMethod.FDATASYNC)) {
      SnapshotWriter.write(
          new StoreState(1, 0, editor.table()), file, () -> logged.addAndGet(loggedBytes));
      assertEquals(1, SnapshotReader.read("copy", 1, file).table().size());
    }
    assertTrue(syncs.get() >= minSyncs && syncs.get() <= 2 * minSyncs, syncs::toString);
  }

  @ParameterizedTest
  @CsvSource({"BUFFERED, WRITTEN, false", "GROUP, SYNCED, true", "BUFFERED, SYNCED, true"})
  void shouldNotSlowASnapshotForWritesThatWaitForNoSync(
      Variant variant, Level level, boolean sliced) throws Exception {
    AtomicInteger syncs = new AtomicInteger();
    try (LogStore store = Machine.of(disk, variant).open(StoreOptions.MANUAL.withLevel(level))) {
      store.put(Bytes.utf8("large"), Bytes.of(new byte[3 << 20]));
      disk.hook(it -> {
        if (it.name().startsWith("snapshot")) {
          syncs.addAndGet(it.kind() == Operation.Kind.SYNC ? 1 : 0);
          if (it.kind() == Operation.Kind.WRITE) {
            assertDoesNotThrow(() -> store.put(Bytes.utf8("small"), Bytes.EMPTY));
          }
        }
      });
      store.snapshot();
    }

    assertEquals(sliced, syncs.get() > 1, syncs::toString);
  }

  /** One waits at its limit of unsynced data, and the other for its next segment. */
  @ParameterizedTest
  @CsvSource({"ASYNC, 4194304", "BUFFERED, 16384"})
  void shouldCallTheListenerOfADurableRecordWhileSyncsStall(Variant variant, long segmentBytes)
      throws Exception {
    try (Wal log = Wal.open(disk, WalOptions.of(variant).withSegmentBytes(segmentBytes));
        HeldSyncs syncs = new HeldSyncs()) {
      log.await(log.append(ByteBuffer.allocate(8)), Level.SYNCED);
      disk.hook(syncs);
      syncs.hold();
      appendInListeners(log);
      syncs.awaitHeld();
      for (long before = 0; before < log.appendedLsn(); Thread.sleep(100)) {
        before = log.appendedLsn();
      }

      CompletableFuture<IOException> called = new CompletableFuture<>();
      log.commit(1, (_, failure) -> called.complete(failure));
      assertNull(called.get(20, TimeUnit.SECONDS));
    }
  }

  private static void appendInListeners(Wal log) {
    try {
      log.commit(log.append(ByteBuffer.allocate(8)), (_, _) -> appendInListeners(log));
    } catch (IOException e) {
      // the test has closed the log
    }
  }
}
