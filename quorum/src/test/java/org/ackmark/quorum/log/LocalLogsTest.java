package org.ackmark.quorum.log;

import static org.ackmark.quorum.log.SimLogs.ATHENS;
import static org.ackmark.quorum.log.SimLogs.BYZANTIUM;
import static org.ackmark.quorum.log.SimLogs.CYRENE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.Level;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.directory.SnapshotCopies;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.ForwardingDisk;
import org.ackmark.wal.io.ForwardingFile;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.io.NoSpaceException;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogOpener;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A replicated log with real threads. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LocalLogsTest {
  private static final int WRITERS = 8;
  private static final int EACH = 400;

  private static final LogOptions OPTIONS =
      LogOptions.DEFAULTS
          .withTimes(Duration.ofSeconds(30), Duration.ofMillis(50))
          .withBytes(32 << 10, 32 << 10, 16 << 10, 8 << 10);

  private static WalOptions options(Variant variant) {
    return WalOptions.of(variant)
        .withSegmentBytes(64 << 10)
        .withBufferBytes(64 << 10)
        .withPreallocation(Preallocation.APPEND, 0);
  }

  private static Map<NodeId, Disk> disks() {
    Map<NodeId, Disk> disks = new TreeMap<>();
    for (NodeId id : List.of(ATHENS, BYZANTIUM, CYRENE)) {
      disks.put(id, new SimDisk(id.name()));
    }
    return disks;
  }

  private static LocalLogs open(Map<NodeId, Disk> disks, Variant variant, Quorum quorum)
      throws Exception {
    return LocalLogs.open(disks, LogOpener.of(options(variant)), quorum, OPTIONS, 0);
  }

  private static byte[] payload(int writer, int number) {
    return "%s:%s:%s"
        .formatted(writer, number, "x".repeat(number % 200))
        .getBytes(StandardCharsets.UTF_8);
  }

  // One follower is stopped and started over and over: first the one, then the other.
  @ParameterizedTest
  @EnumSource(names = {"SYNC", "GROUP", "GROUP_DIRECT"})
  @Tag("deep")
  void shouldAcknowledgeToManyWritersWhileFollowersComeAndGo(Variant variant) throws Exception {
    Map<NodeId, Disk> disks = disks();
    Map<Long, String> acknowledged = new ConcurrentSkipListMap<>();
    try (LocalLogs logs = open(disks, variant, Quorum.majority(3));
        ExecutorService writers = Executors.newFixedThreadPool(WRITERS)) {
      List<Future<Integer>> done = new ArrayList<>();
      CountDownLatch writing = new CountDownLatch(WRITERS);
      for (int writer = 0; writer < WRITERS; writer++) {
        done.add(writers.submit(write(logs.log(), writer, acknowledged, writing)));
      }
      int restarts = 0;
      while (writing.getCount() > 0 || restarts < 4) {
        NodeId id = restarts % 2 == 0 ? BYZANTIUM : CYRENE;
        logs.stop(id);
        Thread.sleep(20);
        logs.start(id, disks.get(id), options(variant));
        restarts++;
        awaitCaughtUp(logs, id, logs.log().durableLsn());
      }
      for (Future<Integer> each : done) {
        assertEquals(EACH, each.get());
      }
      assertEquals(WRITERS * EACH, acknowledged.size());
      assertEquals(WRITERS * EACH, logs.log().durableLsn());
      requireHeld(logs.log(), acknowledged);
      awaitCaughtUp(logs, BYZANTIUM, WRITERS * EACH);
      awaitCaughtUp(logs, CYRENE, WRITERS * EACH);
    }
    try (LocalLogs logs = open(disks, variant, Quorum.majority(3))) {
      assertEquals(WRITERS * EACH, logs.log().durableLsn());
      requireHeld(logs.log(), acknowledged);
      assertEquals(SimLogs.contents(logs.log()), SimLogs.contents(logs.follower(CYRENE).log()));
    }
  }

  private static Callable<Integer> write(
      QuorumWal log, int writer, Map<Long, String> acknowledged, CountDownLatch writing) {
    return () -> {
      for (int number = 0; number < EACH; number++) {
        byte[] payload = payload(writer, number);
        long lsn = log.append(ByteBuffer.wrap(payload));
        log.commit(lsn);
        assertTrue(log.durableLsn() >= lsn, "it is not durable");
        acknowledged.put(lsn, new String(payload, StandardCharsets.UTF_8));
      }
      writing.countDown();
      return EACH;
    };
  }

  private static void awaitCaughtUp(LocalLogs logs, NodeId id, long lsn) throws Exception {
    while (logs.follower(id).log().durableLsn() < lsn) {
      Thread.sleep(1); // the time limit of the test ends this
    }
  }

  private static void requireHeld(QuorumWal log, Map<Long, String> acknowledged) {
    Map<Long, String> found = SimLogs.contents(log);
    acknowledged.forEach((lsn, text) -> assertEquals(text, found.get(lsn), "lsn=" + lsn));
  }

  @Test
  void shouldNotifyListenersInOrderAndOnOneThread() throws Exception {
    try (LocalLogs logs = open(disks(), Variant.GROUP, Quorum.majority(3))) {
      int count = 1000;
      List<Long> notified = new ArrayList<>(); // by one thread, read after the latch
      List<Thread> threads = new ArrayList<>();
      AtomicInteger failures = new AtomicInteger();
      CountDownLatch all = new CountDownLatch(count);
      for (int i = 0; i < count; i++) {
        long lsn = logs.log().append(ByteBuffer.wrap(payload(0, i)));
        logs.log()
            .commit(
                lsn,
                (at, failure) -> {
                  notified.add(at);
                  threads.add(Thread.currentThread());
                  failures.addAndGet(failure == null ? 0 : 1);
                  all.countDown();
                });
      }
      all.await();
      assertEquals(notified.stream().sorted().toList(), notified);
      assertEquals(1, threads.stream().distinct().count());
      assertEquals(0, failures.get());
    }
  }

  /** The caller wakes when the new record of its LSN is committed, or just before. */
  @Test
  void shouldFailABlockedCallerWhoseLsnIsCommittedAnewAfterACut() throws Exception {
    Map<NodeId, Disk> disks = disks();
    try (LocalLogs logs = open(disks, Variant.GROUP, Quorum.majority(3));
        ExecutorService threads = Executors.newCachedThreadPool()) {
      QuorumWal log = logs.log();
      for (int round = 1; round <= 10; round++) {
        long kept = log.append(ByteBuffer.wrap(payload(round, 0)));
        log.commit(kept);
        CountDownLatch released = holdSyncs(disks.values());
        long lsn = log.append(ByteBuffer.wrap(payload(round, 1)));
        Future<?> caller = blocked(threads, () -> log.commit(lsn));
        Future<?> cut = blocked(threads, () -> log.truncateAfter(kept));
        released.countDown();
        cut.get();
        log.commit(log.append(ByteBuffer.wrap(payload(round, 2))));

        assertEquals(lsn, log.durableLsn());
        Throwable failure = assertThrows(ExecutionException.class, caller::get).getCause();
        assertTrue(
            failure.getMessage().contains("was removed by a log truncation"), failure::toString);
      }
    }
  }

  private static CountDownLatch holdSyncs(Collection<Disk> disks) {
    CountDownLatch released = new CountDownLatch(1);
    for (Disk disk : disks) {
      ((SimDisk) disk)
          .hook(operation -> {
            if (operation.kind() == Operation.Kind.SYNC) {
              awaitUninterrupted(released);
            }
          });
    }
    return released;
  }

  private static void awaitUninterrupted(CountDownLatch released) {
    try {
      released.await();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private interface Step {
    void run() throws IOException, InterruptedException;
  }

  /** Returns when it waits in the log. */
  private static Future<?> blocked(ExecutorService threads, Step step) throws Exception {
    CompletableFuture<Thread> runner = new CompletableFuture<>();
    Future<?> outcome =
        threads.submit(() -> {
          runner.complete(Thread.currentThread());
          step.run();
          return null;
        });
    while (!waitsInLog(runner.get())) {
      Thread.sleep(1); // the time limit of the test ends this
    }
    return outcome;
  }

  private static boolean waitsInLog(Thread thread) {
    Thread.State state = thread.getState();
    return (state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING)
        && Arrays.stream(thread.getStackTrace())
            .anyMatch(frame -> frame.getClassName().equals(QuorumWal.class.getName()));
  }

  @Test
  void shouldFailWaitersAndGoOnWhenTheMajorityWasAway() throws Exception {
    Map<NodeId, Disk> disks = disks();
    WalOptions options = options(Variant.GROUP);
    try (LocalLogs logs = openWithShortTimeout(disks, Quorum.majority(3))) {
      QuorumWal log = logs.log();
      commitInTime(log, log.append(ByteBuffer.wrap(payload(0, 0))));
      logs.stop(BYZANTIUM);
      logs.stop(CYRENE);
      long lsn = log.append(ByteBuffer.wrap(payload(0, 1)));
      assertThrows(TooFewReplicasException.class, () -> log.commit(lsn));
      logs.start(BYZANTIUM, disks.get(BYZANTIUM), options);
      awaitCaughtUp(logs, BYZANTIUM, lsn);
      commitInTime(log, log.append(ByteBuffer.wrap(payload(0, 2))));
      assertEquals(lsn + 1, log.durableLsn());
    }
  }

  /** Its callers wait for one second; on a busy machine the replicas can take longer. */
  private static LocalLogs openWithShortTimeout(Map<NodeId, Disk> disks, Quorum quorum)
      throws Exception {
    LogOptions shortTimeout = OPTIONS.withTimes(Duration.ofSeconds(1), Duration.ofMillis(50));
    while (true) {
      try {
        return LocalLogs.open(disks, LogOpener.of(options(Variant.GROUP)), quorum, shortTimeout, 0);
      } catch (TooFewReplicasException e) {
        // again: the time limit of the test ends this
      }
    }
  }

  private static void commitInTime(QuorumWal log, long lsn) throws Exception {
    while (log.durableLsn() < lsn) {
      try {
        log.commit(lsn);
      } catch (TooFewReplicasException e) {
        // again: the time limit of the test ends this
      }
    }
  }

  /** Its log has failed for good: that is to be said of it, and not that it is slow. */
  @Test
  void shouldSayOfAFollowerWhatItsDiskSaid() throws Exception {
    Map<NodeId, Disk> disks = disks();
    AtomicBoolean full = new AtomicBoolean();
    disks.put(CYRENE, soonFull(disks.get(CYRENE), full));
    LocalLogs logs = openWithShortTimeout(disks, new Quorum(3, 1, 3, Level.SYNCED));
    try {
      QuorumWal log = logs.log();
      commitInTime(log, log.append(ByteBuffer.wrap(payload(0, 0))));
      full.set(true);
      long lsn = log.append(ByteBuffer.wrap(payload(0, 1)));
      String reason = "cyrene: the log has failed: no space left";
      String said = "";
      for (int i = 0; i < 30 && !said.contains(reason); i++) { // it may not have said it yet
        said = assertThrows(TooFewReplicasException.class, () -> log.commit(lsn)).getMessage();
      }
      assertTrue(said.contains(reason), said);
    } finally {
      assertThrows(TooFewReplicasException.class, logs::close); // it still lacks the one record
    }
  }

  private static Disk soonFull(Disk disk, AtomicBoolean full) {
    return new ForwardingDisk(disk) {
      @Override
      protected LogFile wrap(LogFile file, String name, FileMethod method) {
        return new ForwardingFile(file) {
          @Override
          public void sync() throws IOException {
            if (full.get()) {
              throw new NoSpaceException("no space left");
            }
            super.sync();
          }
        };
      }
    };
  }

  @Test
  void shouldCarryAStoreAndItsSnapshotsThroughItsLeadersRestart() throws Exception {
    Map<NodeId, Disk> disks = disks();
    LogOpener copies = LogOpener.of(options(Variant.GROUP));
    for (int incarnation = 1; incarnation <= 3; incarnation++) {
      LocalLogs logs = LocalLogs.ofStore();
      LogOpener leader = logs.opener(disks, copies, Quorum.majority(3), OPTIONS);
      try (Closeable _ = logs;
          LogStore store = LogStore.open(disks.get(ATHENS), leader, StoreOptions.MANUAL)) {
        assertEquals((incarnation - 1) * 300, store.scan(Bytes.EMPTY, Bytes.EMPTY, 10_000).size());
        for (int i = 0; i < 300; i++) {
          store.put(Bytes.utf8(incarnation + ":" + i), Bytes.utf8("v".repeat(100)));
        }
        assertEquals(300L * incarnation, store.snapshot());
        while (logs.follower(CYRENE).log().firstLsn() <= 300L * incarnation) {
          Thread.sleep(1); // it forgets when it has the snapshot; the time limit ends this
        }
        assertEquals(300L * incarnation, SnapshotCopies.in(disks.get(CYRENE)).newestLsn());
      }
    }
  }

  // The ceiling: what the replication itself costs. There is nothing to read back.
  @Test
  void shouldRunOnLogsInMemory() throws Exception {
    try (LocalLogs logs = open(disks(), Variant.MEMORY, new Quorum(3, 2, 2, Level.RECEIVED))) {
      QuorumWal log = logs.log();
      for (int i = 0; i < 1000; i++) {
        log.commit(log.append(ByteBuffer.wrap(payload(0, i))));
      }
      assertEquals(1000, log.appendedLsn());
      assertThrows(IllegalArgumentException.class, () -> log.await(1, Level.WRITTEN));
      assertEquals(0, log.durableLsn());
    }
    Quorum written = new Quorum(3, 2, 2, Level.WRITTEN);
    assertThrows(IllegalArgumentException.class, () -> open(disks(), Variant.MEMORY, written));
  }
}
