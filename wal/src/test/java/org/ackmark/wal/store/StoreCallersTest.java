package org.ackmark.wal.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.StampedLock;
import java.util.stream.Stream;
import org.ackmark.wal.Caller;
import org.ackmark.wal.Variant;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.thread.Uninterrupted;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A store serves every caller, and its memory is bounded whatever its stages do. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("concurrent")
class StoreCallersTest {
  private static final Bytes KEY = Bytes.utf8("key");
  private static final int VALUE_BYTES = 64 << 10;
  private static final Bytes LARGE = Bytes.of(new byte[VALUE_BYTES]);
  private static final int FITTING = (int) (Backlog.MAX_BYTES / VALUE_BYTES);

  private final Machine machine = Machine.simulated(Variant.GROUP);

  static Stream<Arguments> stores() {
    return Stream.of(Variant.SYNC, Variant.GROUP, Variant.GROUP_DIRECT, Variant.ASYNC)
        .flatMap(variant -> Stream.of(Caller.values()).map(each -> Arguments.of(variant, each)));
  }

  @ParameterizedTest
  @MethodSource("stores")
  void shouldShowAndKeepWhatItAcknowledges(Variant variant, Caller caller) throws Exception {
    Machine own = Machine.simulated(variant);
    List<Entry> before;
    try (LogStore store = own.open()) {
      caller.run(
          60,
          number -> {
            Bytes key = Bytes.utf8("key" + number);
            store.putAsync(KEY, key);
            try {
              store.put(key, Bytes.of(new byte[3000]));
            } catch (InterruptedException e) { // it gets visible all the same, before a later one
              store.putAsync(KEY, key).toCompletableFuture().join();
            }
            assertTrue(store.get(key).isPresent());
            if (number % 20 == 0) {
              Uninterrupted.run(store::snapshot);
            }
          });
      store.put(Bytes.utf8("last"), KEY);
      before = store.scan(Bytes.EMPTY, Bytes.EMPTY, 1000);
    }
    try (LogStore store = own.open()) {
      assertEquals(62, before.size());
      assertEquals(before, store.scan(Bytes.EMPTY, Bytes.EMPTY, 1000));
    }
  }

  /** Runs the action on the completion thread, in a stage. */
  private void inStage(LogStore store, Runnable action) {
    inStage(machine, store, action);
  }

  private static void inStage(Machine machine, LogStore store, Runnable action) {
    try (HeldSyncs held = new HeldSyncs()) {
      held.hold();
      ((SimDisk) machine.disk()).hook(held);
      store.putAsync(KEY, KEY).thenRun(action);
    }
  }

  @Test
  void shouldHoldAWriterBackWhileTheDiskIsSlow() throws Exception {
    AtomicInteger puts = new AtomicInteger();
    try (LogStore store = machine.open();
        HeldSyncs held = new HeldSyncs()) {
      held.hold();
      machine.simDisk().hook(held);
      Thread writer =
          Thread.ofPlatform()
              .start(() -> {
                while (puts.incrementAndGet() < 2 * FITTING) {
                  store.putAsync(KEY, LARGE);
                }
              });
      try {
        while (writer.isAlive() && !waitsForRoom(writer)) {
          Thread.sleep(1);
        }
        assertEquals(FITTING + 1, puts.get(), "the last one waits");
      } finally {
        held.release();
      }
      writer.join();
    }
  }

  private static boolean waitsForRoom(Thread thread) {
    return Stream.of(thread.getStackTrace())
        .anyMatch(f -> f.getMethodName().equals("awaitRemoved"));
  }

  /** Each way has a store of its own, and all run at once, because each takes one short stall. */
  @Test
  void shouldNotDeadlockWhateverAStageWaitsFor() throws Exception {
    Lock stamped = new StampedLock().asWriteLock();
    stamped.lock();
    Semaphore permit = new Semaphore(0);
    CompletableFuture<Void> future = new CompletableFuture<>();
    AtomicBoolean flag = new AtomicBoolean();
    Runnable poll =
        () -> {
          while (!flag.get()) {
            LockSupport.parkNanos(1_000_000);
          }
        };
    List<Callable<Void>> writers =
        List.of(
            () -> writeWhileAStageWaits(stamped::lock, stamped::unlock),
            () -> writeWhileAStageWaits(permit::acquireUninterruptibly, permit::release),
            () -> writeWhileAStageWaits(future::join, () -> future.complete(null)),
            () -> writeWhileAStageWaits(poll, () -> flag.set(true)));
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Void> writer : threads.invokeAll(writers)) {
        writer.get();
      }
    }
  }

  private static Void writeWhileAStageWaits(Runnable waiting, Runnable release) throws Exception {
    Machine own = Machine.simulated(Variant.GROUP);
    try (LogStore store = own.open()) {
      inStage(own, store, waiting);
      List<CompletableFuture<Boolean>> stages = new ArrayList<>();
      for (int i = 0; i < FITTING + 2; i++) {
        stages.add(store.putAsync(KEY, LARGE).toCompletableFuture());
      }
      release.run();
      stages.forEach(CompletableFuture::join);
    }
    return null;
  }

  @Test
  void shouldRefuseTheWritesOfAStageAtTheHardLimit() throws Exception {
    Bytes value = Bytes.of(new byte[(int) Backlog.MAX_BYTES]);
    int fitting = (int) (Backlog.HARD_BYTES / Backlog.MAX_BYTES);
    CompletableFuture<CompletionStage<Boolean>> last = new CompletableFuture<>();
    try (LogStore store = machine.open()) {
      inStage(
          store,
          () -> {
            for (int i = 0; i < fitting; i++) {
              store.putAsync(KEY, value);
            }
            last.complete(store.putAsync(KEY, KEY));
          });

      Future<Boolean> refused = last.get().toCompletableFuture();
      assertInstanceOf(
          IOException.class, assertThrows(ExecutionException.class, refused::get).getCause());
      assertEquals(1 + fitting, store.counters().appends());
      store.putAsync(KEY, KEY).toCompletableFuture().get();
    }
  }

  @Test
  void shouldNotLetAStageWaitForLaterStages() throws Exception {
    CompletableFuture<Boolean> last = new CompletableFuture<>();
    try (LogStore store = machine.open()) {
      inStage(
          store,
          () -> {
            for (int i = 0; i < FITTING + 2; i++) {
              store.putAsync(KEY, LARGE);
            }
            store.putAsync(KEY, KEY).thenAccept(last::complete);
          });
      assertTrue(last.get());
    }
  }

  @Test
  void shouldLetAStageWriteTakeASnapshotAndClose() throws Exception {
    CompletableFuture<Long> snapshotLsn = new CompletableFuture<>();
    LogStore store = machine.open(StoreOptions.MANUAL.withSnapshotEveryRecords(1));
    inStage(
        store,
        () -> {
          try {
            store.put(KEY, LARGE);
            long lsn = store.snapshot();
            store.close();
            snapshotLsn.complete(lsn);
          } catch (IOException | InterruptedException e) {
            snapshotLsn.completeExceptionally(e);
          }
        });
    assertEquals(2, snapshotLsn.get());
    try (LogStore again = machine.open()) {
      assertEquals(LARGE, again.get(KEY).orElseThrow());
    }
  }
}
