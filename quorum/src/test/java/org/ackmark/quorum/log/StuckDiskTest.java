package org.ackmark.quorum.log;

import static org.ackmark.quorum.log.SimLogs.ATHENS;
import static org.ackmark.quorum.log.SimLogs.BYZANTIUM;
import static org.ackmark.quorum.log.SimLogs.CYRENE;
import static org.ackmark.quorum.log.SimLogs.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogOpener;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;
import org.ackmark.wal.thread.Uninterrupted;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** No call waits for a disk without a limit, and a slow snapshot delays no append. */
@Timeout(60)
class StuckDiskTest {
  private final CountDownLatch thaw = new CountDownLatch(1);
  private final Map<NodeId, Disk> disks =
      Map.of(ATHENS, new SimDisk("a"), BYZANTIUM, new SimDisk("b"), CYRENE, new SimDisk("c"));

  @AfterEach
  void thaw() {
    thaw.countDown();
  }

  private void freeze(NodeId id, Predicate<Operation> frozen) {
    ((SimDisk) disks.get(id))
        .hook(operation -> {
          if (frozen.test(operation)) {
            Uninterrupted.run(thaw::await);
          }
        });
  }

  private static LogOpener copies(Variant variant) {
    return LogOpener.of(WalOptions.of(variant).withSegmentBytes(64 << 10).withBufferBytes(1 << 14));
  }

  @ParameterizedTest
  @EnumSource(names = {"GROUP", "SYNC", "ASYNC", "GROUP_DIRECT"})
  void shouldFailCallsThatNeedTheLeadersFrozenDisk(Variant variant) throws Exception {
    LogOptions hasty = LogOptions.DEFAULTS.withTimes(Duration.ofMillis(100), Duration.ofMillis(20));
    try (LocalLogs logs = openEventually(variant, hasty)) {
      QuorumWal log = logs.log();
      freeze(ATHENS, operation -> operation.kind().changes());
      TooFewReplicasException e =
          assertThrows(
              TooFewReplicasException.class,
              () -> {
                while (true) {
                  log.append(ByteBuffer.allocate(1 << 10));
                }
              });
      assertSays("the leader's own disk did not answer", e.getMessage());
      assertThrows(TooFewReplicasException.class, log::close);
      thaw();
    }
  }

  @Test
  void shouldAbandonAStartWhoseStepWaitsForTheDisk() throws Exception {
    Steps<String> steps = new Steps<>();
    CountDownLatch begun = new CountDownLatch(1);
    Thread.ofPlatform()
        .daemon()
        .start(() ->
            steps.take(() -> {
              begun.countDown();
              Uninterrupted.run(thaw::await);
            }));
    begun.await();

    assertTrue(steps.fail(new IOException("closed")));
    assertTrue(steps.outcome().isCompletedExceptionally());
  }

  /** On a busy machine the start may need longer than the short timeout. */
  private LocalLogs openEventually(Variant variant, LogOptions options) throws IOException {
    while (true) {
      try {
        return LocalLogs.open(disks, copies(variant), Quorum.majority(3), options, 0);
      } catch (TooFewReplicasException e) {
        // again
      }
    }
  }

  @Test
  void shouldAcknowledgeWhileBothFollowersWaitForTheirCopyOfASnapshot() throws Exception {
    LogOptions patient =
        LogOptions.DEFAULTS.withTimes(Duration.ofSeconds(30), Duration.ofMillis(20));
    CountDownLatch copying = new CountDownLatch(2);
    try (LocalLogs logs = LocalLogs.ofStore();
        LogStore store =
            LogStore.open(
                disks.get(ATHENS),
                logs.opener(disks, copies(Variant.GROUP), Quorum.majority(3), patient),
                StoreOptions.MANUAL)) {
      for (NodeId id : List.of(BYZANTIUM, CYRENE)) {
        freeze(
            id,
            operation -> {
              boolean copy =
                  operation.kind() == Operation.Kind.SYNC
                      && operation.name().startsWith("snapshot");
              if (copy) {
                copying.countDown();
              }
              return copy;
            });
      }
      store.put(Bytes.utf8("a"), Bytes.utf8("1"));
      store.snapshot();
      copying.await();
      store.put(Bytes.utf8("b"), Bytes.utf8("2"));
      assertEquals(1, logs.follower(BYZANTIUM).log().firstLsn(), "the copy is not durable yet");
      thaw();
    }
  }

  @Test
  void shouldNotLetSmallRecordsPassALargeOneThatWaitsForRoom() throws Exception {
    LogOptions small =
        LogOptions.DEFAULTS
            .withTimes(Duration.ofSeconds(30), Duration.ofMillis(20))
            .withBytes(8 << 10, 8 << 10, 8 << 10, 8 << 10);
    try (LocalLogs logs =
        LocalLogs.open(disks, copies(Variant.GROUP), Quorum.majority(3), small, 0)) {
      QuorumWal log = logs.log();
      freeze(BYZANTIUM, operation -> operation.kind().changes());
      freeze(CYRENE, operation -> operation.kind().changes());
      log.append(ByteBuffer.allocate(1));
      FutureTask<Long> large = waiting(() -> log.append(ByteBuffer.allocate(9 << 10)));
      FutureTask<Long> later = waiting(() -> log.append(ByteBuffer.allocate(1)));
      thaw();
      assertEquals(2, large.get());
      assertEquals(3, later.get());
    }
  }

  /** Returns once the call waits, or has ended. */
  private static FutureTask<Long> waiting(Callable<Long> call) throws InterruptedException {
    FutureTask<Long> task = new FutureTask<>(call);
    Thread thread = Thread.ofPlatform().daemon().start(task);
    while (!task.isDone() && thread.getState() != Thread.State.TIMED_WAITING) {
      Thread.sleep(1);
    }
    return task;
  }
}
