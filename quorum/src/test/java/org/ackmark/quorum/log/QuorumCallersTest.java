package org.ackmark.quorum.log;

import static org.ackmark.quorum.log.SimLogs.ATHENS;
import static org.ackmark.quorum.log.SimLogs.BYZANTIUM;
import static org.ackmark.quorum.log.SimLogs.CYRENE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.LocalNetwork;
import org.ackmark.quorum.net.LocalTimer;
import org.ackmark.quorum.net.Network;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.LogOpener;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Listeners and other callers of three healthy replicas do not stand in each other's way. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class QuorumCallersTest {
  private static final List<NodeId> NODES = List.of(ATHENS, BYZANTIUM, CYRENE);
  private static final LogOpener COPIES =
      LogOpener.of(WalOptions.of(Variant.GROUP).withSegmentBytes(1 << 20).withBufferBytes(1 << 16));
  private static final LogOptions OPTIONS =
      LogOptions.DEFAULTS
          .withTimes(Duration.ofSeconds(20), Duration.ofMillis(200))
          .withBytes(64 << 10, 64 << 10, 64 << 10, 32 << 10);

  private final LocalNetwork network = new LocalNetwork();
  private final LocalTimer timer = new LocalTimer();
  private final WorkerThread loop = new WorkerThread("loop");
  private final Workers followers = Workers.threads("followers");
  private final List<Replica> replicas = new ArrayList<>();

  /** As over TCP, the leader gets its replies on one thread, which can also call its listeners. */
  private LogOpener leader(Workers workers) throws IOException {
    for (NodeId node : NODES.subList(1, 3)) {
      replicas.add(Replica.open(new SimDisk(node.name()), COPIES, false, followers));
      network.join(node, replicas.getLast());
    }
    Network onLoop =
        (from, to, request, listener) ->
            network.send(
                from,
                to,
                request,
                (node, reply) -> loop.execute(() -> listener.replied(node, reply)));
    LogCluster cluster =
        new LogCluster(ATHENS, NODES, Quorum.majority(3), onLoop, timer, workers, OPTIONS);
    return QuorumWal.opener(cluster, COPIES, false, own -> network.join(ATHENS, own));
  }

  @AfterEach
  void close() throws IOException {
    try (network;
        timer;
        loop;
        followers) {
      for (Replica replica : replicas) {
        replica.close();
      }
    }
  }

  @Test
  void shouldNotStallWhenAStageWritesWhileAnotherThreadWaitsForRoom() throws Exception {
    LogOpener opener = leader(Workers.onNetwork("athens", loop));
    try (LogStore store = LogStore.open(new SimDisk("athens"), opener, StoreOptions.MANUAL)) {
      AtomicBoolean loads = new AtomicBoolean(true);
      CompletableFuture<Throwable> chainEnded = new CompletableFuture<>();
      loop.execute(() -> chain(store, loads, chainEnded));
      AtomicReference<Throwable> failure = new AtomicReference<>();
      for (int i = 0; i < 300 && failure.get() == null; i++) {
        store
            .putAsync(Bytes.utf8("load"), Bytes.of(new byte[16 << 10]))
            .whenComplete((_, e) -> failure.compareAndSet(null, e));
      }
      loads.set(false);

      assertNull(failure.get());
      assertNull(chainEnded.get());
    }
  }

  @Test
  void shouldNotLeaveAVirtualThreadBehindWhenOthersOfItsGroupEnd() throws Exception {
    try (Wal wal = leader(Workers.onNetwork("athens", loop)).open(new SimDisk("athens"), 0);
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<?>> callers = new ArrayList<>();
      for (int caller = 1; caller <= 64; caller++) {
        int commits = 4 * caller;
        callers.add(
            threads.submit(() -> {
              for (int i = 0; i < commits; i++) {
                long lsn = wal.append(ByteBuffer.allocate(8));
                wal.commit(lsn);
                assertTrue(wal.durableLsn() >= lsn);
              }
              return null;
            }));
      }

      for (Future<?> caller : callers) {
        caller.get();
      }
      assertEquals(4 * 64 * 65 / 2, wal.durableLsn());
    }
  }

  private static void chain(
      LogStore store, AtomicBoolean goesOn, CompletableFuture<Throwable> end) {
    store
        .putAsync(Bytes.utf8("chain"), Bytes.EMPTY)
        .whenComplete((_, failure) -> {
          if (failure == null && goesOn.get()) {
            chain(store, goesOn, end);
          } else {
            end.complete(failure);
          }
        });
  }

  @Test
  void shouldGoOnWhenAListenerOutlastsTheCutOfItsNextRecord() throws Exception {
    try (Wal wal = leader(Workers.threads("athens")).open(new SimDisk("athens"), 0)) {
      Semaphore appended = new Semaphore(0);
      Semaphore cut = new Semaphore(0);
      CompletableFuture<IOException> next = new CompletableFuture<>();
      wal.commit(
          wal.append(ByteBuffer.allocate(8)),
          (_, _) -> {
            try {
              wal.commit(wal.append(ByteBuffer.allocate(8)), (_, e) -> next.complete(e));
            } catch (IOException e) {
              next.completeExceptionally(e);
            }
            appended.release();
            cut.acquireUninterruptibly();
          });
      appended.acquire();
      wal.truncateAfter(1);
      cut.release();
      assertTrue(next.get().getMessage().contains("truncated after lsn=1"), next.get()::toString);

      CompletableFuture<IOException> later = new CompletableFuture<>(); // after that round ended
      wal.await(1, wal.level(), (_, e) -> later.complete(e));
      assertNull(later.get());
      wal.commit(wal.append(ByteBuffer.allocate(8)));
      assertEquals(2, wal.durableLsn());
    }
  }

  @Test
  void shouldRefuseToBlockTheThreadOfTheNetworkBeforeItHasCalledAnyListener() throws Exception {
    try (Wal wal = leader(Workers.onNetwork("athens", loop)).open(new SimDisk("athens"), 0)) {
      CompletableFuture<Exception> refusal = new CompletableFuture<>();
      loop.execute(() -> {
        try {
          wal.commit(wal.append(ByteBuffer.allocate(8)));
          refusal.complete(null);
        } catch (IOException | InterruptedException | RuntimeException e) {
          refusal.complete(e);
        }
      });
      assertInstanceOf(IllegalStateException.class, refusal.get());
    }
  }

  @Test
  void shouldRefuseTheAppendOfAVisitorForWhichANewLeadersCutWaits() throws Exception {
    Replica own = Replica.open(new SimDisk("athens"), COPIES, false, followers);
    replicas.add(own);
    Term old = ((LogReply.Promise) own.promiseAbove(Term.NONE, ATHENS)).term();
    own.handle(ATHENS, new LogRequest.Adopt(old, new History(List.of(), 0)), _ -> {});
    own.log().commit(own.append(old, ByteBuffer.allocate(8)));
    Term next = Rules.CORRECT.next(old, BYZANTIUM);
    LogRequest cut = new LogRequest.Adopt(next, new History(List.of(), 0));
    Thread handling = Thread.ofPlatform().unstarted(() -> own.handle(BYZANTIUM, cut, _ -> {}));

    own.log()
        .replay(
            1,
            (_, _) -> {
              handling.start();
              while (handling.isAlive() && handling.getState() != Thread.State.TIMED_WAITING) {
                Thread.yield();
              }
              assertThrows(DeposedException.class, () -> own.append(old, ByteBuffer.allocate(8)));
            });
    handling.join();
    assertEquals(0, own.log().appendedLsn());
  }
}
