package org.ackmark.wal.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.ackmark.wal.Caller;
import org.ackmark.wal.Variant;
import org.ackmark.wal.io.Uninterrupted;
import org.ackmark.wal.sim.SimDisk;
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
    try (HeldSyncs held = new HeldSyncs()) {
      held.hold();
      ((SimDisk) machine.disk()).hook(held);
      store.putAsync(KEY, KEY).thenRun(action);
    }
  }

  @Test
  void shouldHoldAWriterBackWhileStagesAreSlow() throws Exception {
    Semaphore released = new Semaphore(0);
    AtomicInteger puts = new AtomicInteger();
    try (LogStore store = machine.open()) {
      inStage(store, released::acquireUninterruptibly);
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
        released.release();
      }
      writer.join();
    }
  }

  private static boolean waitsForRoom(Thread thread) {
    return Stream.of(thread.getStackTrace())
        .anyMatch(f -> f.getMethodName().equals("awaitRemoved"));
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
    LogStore store = machine.open(StoreOptions.DEFAULTS.withSnapshotEveryRecords(1));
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
