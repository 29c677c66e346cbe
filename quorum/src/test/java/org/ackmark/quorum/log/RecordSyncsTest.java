package org.ackmark.quorum.log;

import static org.ackmark.quorum.log.SimLogs.ATHENS;
import static org.ackmark.quorum.log.SimLogs.BYZANTIUM;
import static org.ackmark.quorum.log.SimLogs.CYRENE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogOpener;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Replication must not turn a log with one sync per commit into a group commit. */
@Timeout(60)
class RecordSyncsTest {
  private static final int PUTS = 64;
  private static final Bytes KEY = Bytes.utf8("cost");
  private static final Quorum ALL = new Quorum(3, 1, 3, Level.SYNCED);

  private final SimDisk own = new SimDisk("a");
  private final Map<NodeId, Disk> disks =
      Map.of(ATHENS, own, BYZANTIUM, new SimDisk("b"), CYRENE, new SimDisk("c"));

  static Stream<Variant> perCommit() {
    return Stream.of(Variant.values()).filter(it -> it.policy() == Variant.Policy.PER_COMMIT);
  }

  private static LogOpener copies(Variant variant) {
    return LogOpener.of(
        WalOptions.of(variant)
            .withSegmentBytes(1 << 20)
            .withBufferBytes(1 << 16)
            .withIdleMarkNs(Duration.ofHours(1).toNanos()));
  }

  private static long append(Wal log, int records) throws IOException {
    for (int i = 0; i < records; i++) {
      log.append(ByteBuffer.allocate(8));
    }
    return log.appendedLsn();
  }

  private static void assertSyncsOfEachReplica(long expected, LocalLogs logs, Callable<?> work)
      throws Exception {
    List<Wal> all =
        List.of(logs.log(), logs.follower(BYZANTIUM).log(), logs.follower(CYRENE).log());
    List<Long> after = all.stream().map(it -> it.counters().syncs() + expected).toList();
    work.call();
    assertEquals(after, all.stream().map(it -> it.counters().syncs()).toList());
  }

  private static List<Boolean> putAsync(LogStore store) {
    List<CompletableFuture<Boolean>> puts = new ArrayList<>();
    for (int i = 0; i < PUTS; i++) {
      puts.add(store.putAsync(KEY, KEY).toCompletableFuture());
    }
    return puts.stream().map(CompletableFuture::join).toList();
  }

  private static Void putOnThreads(LogStore store, Thread.Builder kind) throws Exception {
    Callable<Void> put =
        () -> {
          store.put(KEY, KEY);
          return null;
        };
    try (ExecutorService threads = Executors.newThreadPerTaskExecutor(kind.factory())) {
      for (Future<Void> each : threads.invokeAll(Collections.nCopies(PUTS, put))) {
        each.get();
      }
    }
    return null;
  }

  @ParameterizedTest
  @MethodSource("perCommit")
  void shouldNotShareASyncBetweenPutsOnAnyReplica(Variant variant) throws Exception {
    try (LocalLogs logs = LocalLogs.ofStore().inBursts();
        LogStore store =
            LogStore.open(
                own,
                logs.opener(disks, copies(variant), ALL, LogOptions.DEFAULTS),
                StoreOptions.MANUAL)) {
      assertSyncsOfEachReplica(PUTS, logs, () -> putAsync(store));
      assertSyncsOfEachReplica(PUTS, logs, () -> putOnThreads(store, Thread.ofVirtual()));
      assertSyncsOfEachReplica(PUTS, logs, () -> putOnThreads(store, Thread.ofPlatform()));
    }
  }

  @ParameterizedTest
  @MethodSource("perCommit")
  void shouldNotShareASyncBetweenAsyncPutsWithoutReplicas(Variant variant) throws Exception {
    try (LogStore store = LogStore.open(own, copies(variant), StoreOptions.MANUAL)) {
      long before = store.counters().syncs();
      assertEquals(putAsync(store).size(), store.counters().syncs() - before);
    }
  }

  @ParameterizedTest
  @CsvSource({"SYNC, 64, 64", "GROUP, 64, 1", "SYNC, 1025, 1"})
  void shouldSyncABatchAtOnceOnlyInAGroupOrFarBehind(Variant variant, int records, int syncs)
      throws Exception {
    try (LocalLogs logs = LocalLogs.open(disks, copies(variant), ALL, LogOptions.DEFAULTS, 0)) {
      Callable<Void> batch =
          () -> {
            logs.log().commit(append(logs.log(), records));
            return null;
          };
      assertSyncsOfEachReplica(syncs, logs, batch);
      logs.log().truncateAfter(1); // the LSNs are used again
      assertSyncsOfEachReplica(syncs, logs, batch);
    }
  }

  @ParameterizedTest
  @CsvSource({"40, 0, false", "80, 0, true", "0, 5000, true"})
  void shouldCatchUpBeforeCallersTimeOutOrWhenOthersAreFarAhead(
      long syncMs, long committedLsn, boolean catchesUp) throws Exception {
    AtomicLong nowNs = new AtomicLong();
    AtomicInteger catchUps = new AtomicInteger();
    CountDownLatch synced = new CountDownLatch(1);
    try (Wal log = copies(Variant.SYNC).open(own, 0)) {
      beforeCommitsSync(() -> nowNs.addAndGet(syncMs * 1_000_000));
      new RecordSyncs(log, () -> committedLsn, _ -> catchUps.incrementAndGet(), nowNs::get)
          .await(append(log, PUTS), Level.SYNCED, (_, _) -> synced.countDown());
      synced.await();
      assertEquals(catchesUp, catchUps.get() > 0);
    }
  }

  @Test
  void shouldNotSyncEachRecordBeyondAShortTimeout() throws Exception {
    LogOptions hasty =
        LogOptions.DEFAULTS.withTimes(Duration.ofMillis(2800), Duration.ofSeconds(9));
    try (LocalLogs logs = LocalLogs.open(disks, copies(Variant.SYNC), ALL, hasty, 0)) {
      disks.values().forEach(disk -> ((SimDisk) disk).syncDelay(Duration.ofMillis(10)));
      logs.log().commit(append(logs.log(), 1000));
      assertEquals(1000, logs.log().durableLsn());
    }
  }

  @Test
  void shouldNotStallWritersUntilASlowLeaderHasSyncedHalfOfItsBuffer() throws Exception {
    Semaphore allowed = new Semaphore(0);
    try (LocalLogs logs =
        LocalLogs.open(disks, copies(Variant.SYNC), Quorum.majority(3), LogOptions.DEFAULTS, 0)) {
      Thread writer = Thread.currentThread();
      beforeCommitsSync(allowed::acquireUninterruptibly);
      Thread disk =
          Thread.ofPlatform()
              .daemon()
              .start(() -> {
                while (!waitsForOwnDisk(writer) && !Thread.currentThread().isInterrupted()) {
                  LockSupport.parkNanos(1_000_000);
                }
                allowed.release(16);
              });
      try {
        for (int i = 0; i < 70; i++) { // the buffer holds fewer than 64
          logs.log().commit(logs.log().append(ByteBuffer.allocate(1 << 10)));
        }
        assertTrue(disk.join(Duration.ofSeconds(30)), "the buffer was never full");
      } finally {
        disk.interrupt();
        allowed.release(1_000);
      }
    }
  }

  private static boolean waitsForOwnDisk(Thread thread) {
    return Stream.of(thread.getStackTrace())
        .anyMatch(it -> it.getClassName().equals(OwnDisk.class.getName()));
  }

  private void beforeCommitsSync(Runnable action) {
    own.hook(operation -> {
      if (operation.kind() == Operation.Kind.SYNC
          && Thread.currentThread().getName().contains("committer")) {
        action.run();
      }
    });
  }
}
