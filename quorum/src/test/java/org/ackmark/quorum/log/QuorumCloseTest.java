package org.ackmark.quorum.log;

import static org.ackmark.quorum.log.SimLogs.ATHENS;
import static org.ackmark.quorum.log.SimLogs.BYZANTIUM;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.LocalNetwork;
import org.ackmark.quorum.net.LocalTimer;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalFailedException;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.format.SegmentName;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogOpener;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;
import org.ackmark.wal.thread.Uninterrupted;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** No call of {@code close} returns normally before both replicas have synced every record. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class QuorumCloseTest {
  private static final LogOpener COPIES =
      LogOpener.of(WalOptions.of(Variant.BUFFERED).withSegmentBytes(1 << 20));

  private final LocalNetwork network = new LocalNetwork();
  private final LocalTimer timer = new LocalTimer();
  private final WorkerThread loop = new WorkerThread("loop");
  private final SimDisk leadersDisk = new SimDisk("athens");
  private final SimDisk followersDisk = new SimDisk("byzantium");
  private final CountDownLatch syncing = new CountDownLatch(1);
  private final CountDownLatch thaw = new CountDownLatch(1);
  private Replica follower;

  @BeforeEach
  void follow() throws IOException {
    follower = Replica.open(followersDisk, COPIES, true, Workers.threads("byzantium"));
    network.join(BYZANTIUM, follower);
  }

  @AfterEach
  void close() throws IOException {
    thaw.countDown();
    try (network;
        timer;
        loop) {
      follower.close();
    }
  }

  private LogOpener leader(Workers workers) {
    LogCluster cluster =
        new LogCluster(
            ATHENS,
            List.of(ATHENS, BYZANTIUM),
            new Quorum(2, 2, 2, Level.WRITTEN),
            network,
            timer,
            workers,
            LogOptions.DEFAULTS.withTimes(Duration.ofMinutes(1), Duration.ofMillis(200)));
    return QuorumWal.opener(cluster, COPIES, true, own -> network.join(ATHENS, own));
  }

  /** The record is acknowledged, and the follower's next sync waits for {@link #thaw}. */
  private Wal withUnsyncedRecord(Workers workers) throws Exception {
    Wal log = leader(workers).open(leadersDisk, 0);
    freezeFollower();
    log.commit(log.append(ByteBuffer.allocate(8)));
    return log;
  }

  private void freezeFollower() {
    followersDisk.hook(operation -> {
      if (operation.kind() == Operation.Kind.SYNC
          && SegmentName.segmentNumber(operation.name()).isPresent()) {
        syncing.countDown();
        Uninterrupted.run(thaw::await);
      }
    });
  }

  private static FutureTask<Void> closing(AutoCloseable log) {
    return new FutureTask<>(() -> {
      log.close();
      return null;
    });
  }

  /** Returns when the call has ended, or sleeps. */
  private static Future<Void> closeOnThread(AutoCloseable log) {
    FutureTask<Void> call = closing(log);
    Thread thread = Thread.ofPlatform().daemon().start(call);
    while (thread.getState() == Thread.State.RUNNABLE) {
      Thread.yield();
    }
    return call;
  }

  private Throwable failureOfCloseOnLoop(Wal log) {
    FutureTask<Void> call = closing(log);
    loop.execute(call);
    return assertThrows(ExecutionException.class, call::get).getCause();
  }

  private void closeTwice(AutoCloseable log) throws Exception {
    Future<Void> first = closeOnThread(log);
    syncing.await();
    Future<Void> second = closeOnThread(log);
    assertFalse(second.isDone());

    thaw.countDown();
    second.get();
    assertEquals(1, follower.log().durableLsn());
    first.get();
  }

  @Test
  void shouldNotReturnFromASecondCloseOfALogBeforeTheSync() throws Exception {
    closeTwice(withUnsyncedRecord(Workers.threads("athens")));
    leadersDisk.lock().close();
  }

  @Test
  void shouldNotReturnFromASecondCloseOfAStoreBeforeTheSync() throws Exception {
    LogStore store =
        LogStore.open(leadersDisk, leader(Workers.threads("athens")), StoreOptions.DEFAULTS);
    freezeFollower();
    store.put(Bytes.utf8("key"), Bytes.EMPTY);

    closeTwice(store);
    leadersDisk.lock().close();
  }

  @Test
  void shouldNotReturnFromASecondCloseOfAReplicaBeforeTheSync() throws Exception {
    Wal log = withUnsyncedRecord(Workers.onNetwork("athens", loop));
    network.leave(BYZANTIUM);

    closeTwice(follower);
    assertInstanceOf(TooFewReplicasException.class, failureOfCloseOnLoop(log));
  }

  @Test
  void shouldNotDeadlockWithAListenerThatClosesToo() throws Exception {
    Wal log = withUnsyncedRecord(Workers.threads("athens"));
    CountDownLatch called = new CountDownLatch(1);
    FutureTask<Void> second = closing(log);
    log.await(
        1,
        Level.WRITTEN,
        (_, _) -> {
          called.countDown();
          Uninterrupted.run(syncing::await);
          thaw.countDown();
          second.run();
        });
    called.await();

    log.close();
    second.get();
  }

  @Test
  void shouldThrowInEachCallIfTheNetworkThreadCouldNotWaitForTheSync() throws Exception {
    Wal log = withUnsyncedRecord(Workers.onNetwork("athens", loop));

    assertInstanceOf(TooFewReplicasException.class, failureOfCloseOnLoop(log));
    leadersDisk.lock().close();
    assertThrows(WalFailedException.class, log::close);
    assertInstanceOf(WalFailedException.class, failureOfCloseOnLoop(log));
  }

  @Test
  void shouldNotReturnFromTheCloseOfAFailedLeaderThatLeavesARecordUnsynced() throws Exception {
    Wal log = withUnsyncedRecord(Workers.threads("athens"));
    leadersDisk.kill();
    assertThrows(IOException.class, () -> log.commit(log.append(ByteBuffer.allocate(8))));

    assertThrows(WalFailedException.class, log::close);
  }

  @Test
  void shouldNotLetTheNetworkThreadWaitForACloseThatNeedsIt() throws Exception {
    Wal log = withUnsyncedRecord(Workers.onNetwork("athens", loop));
    Future<Void> first = closeOnThread(log);
    syncing.await();

    assertInstanceOf(IllegalStateException.class, failureOfCloseOnLoop(log));
    thaw.countDown();
    first.get();
    FutureTask<Void> later = closing(log);
    loop.execute(later);
    later.get();
  }
}
