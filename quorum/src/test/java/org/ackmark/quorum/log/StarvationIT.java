package org.ackmark.quorum.log;

import static org.ackmark.quorum.log.SimLogs.ATHENS;
import static org.ackmark.quorum.log.SimLogs.BYZANTIUM;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.LocalNetwork;
import org.ackmark.quorum.net.LocalTimer;
import org.ackmark.quorum.net.Network;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.ChildJvm;
import org.ackmark.wal.ForwardingWal;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.store.LogOpener;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A writer stands still inside the leader, as when it loses its processor, and virtual threads pile
 * up behind it. Afterwards they must go on together, and not each in a round of the scheduler of
 * its own, in which all running writers would overtake the rest. On one carrier the rounds can be
 * counted.
 */
@Timeout(120)
class StarvationIT {
  private static final int WRITERS = 200;

  @Test
  void shouldNotReleaseWaitingWritersOneInEachRoundOfTheScheduler() throws Exception {
    List<String> flags =
        List.of("-Djdk.virtualThreadScheduler.parallelism=1", "--enable-native-access=ALL-UNNAMED");

    assertEquals(
        List.of("append: together", "send: together"),
        ChildJvm.run(Writers.class, Path.of("unused"), flags).lines().toList());
  }

  static final class Writers {
    private final AtomicReference<CompletableFuture<Void>> stall = new AtomicReference<>();
    private final AtomicLong rounds = new AtomicLong();
    private final Thread overtaker = Thread.startVirtualThread(this::countRounds);
    private volatile boolean started; // from then on no answer makes the log's own threads run

    public static void main(String[] args) throws Exception {
      new Writers().run();
    }

    private void run() throws Exception {
      Wal log = open();
      started = true;
      System.out.println("append: " + pileUp(() -> log.append(ByteBuffer.allocate(8))));
      System.out.println("send: " + pileUp(() -> commit(log)));
    }

    private static long commit(Wal log) throws IOException {
      log.commit(log.appendedLsn(), (_, _) -> {});
      return 0;
    }

    private String pileUp(Callable<Long> call) throws Exception {
      CompletableFuture<Void> goOn = new CompletableFuture<>();
      stall.set(goOn);
      FutureTask<Long> first = new FutureTask<>(call);
      Thread.ofPlatform().daemon().start(first);
      while (stall.get() != null) {
        Thread.yield();
      }
      Set<Long> usedRounds = ConcurrentHashMap.newKeySet();
      List<FutureTask<?>> calls = new ArrayList<>(List.of(first));
      List<Thread> writers = new ArrayList<>();
      for (int i = 0; i < WRITERS; i++) {
        calls.add(new FutureTask<>(() -> write(call, usedRounds)));
        writers.add(Thread.startVirtualThread(calls.getLast()));
      }
      while (writers.stream().anyMatch(writer -> writer.getState() == Thread.State.RUNNABLE)) {
        Thread.yield();
      }
      boolean piledUp = usedRounds.isEmpty();
      goOn.complete(null);
      for (FutureTask<?> each : calls) {
        each.get();
      }
      return piledUp && usedRounds.size() < WRITERS / 4
          ? "together"
          : "piledUp=" + piledUp + " rounds=" + usedRounds.size();
    }

    /** The overtaker runs after the threads that are ready now, and before those woken later. */
    private long write(Callable<Long> call, Set<Long> usedRounds) throws Exception {
      call.call();
      usedRounds.add(rounds.get());
      LockSupport.unpark(overtaker);
      return 0;
    }

    private void countRounds() {
      while (rounds.incrementAndGet() > 0) {
        LockSupport.park();
      }
    }

    private void standStillOnce() {
      CompletableFuture<Void> goOn = stall.getAndSet(null);
      if (goOn != null) {
        goOn.join();
      }
    }

    private Wal open() throws IOException {
      LocalNetwork network = new LocalNetwork();
      LogOpener copies = LogOpener.of(WalOptions.of(Variant.GROUP).withSegmentBytes(1 << 20));
      network.join(BYZANTIUM, Replica.open(new SimDisk("b"), copies, false, Workers.threads("b")));
      Network stalling =
          (from, to, request, listener) -> {
            if (started) {
              standStillOnce();
            } else {
              network.send(from, to, request, listener);
            }
          };
      LogCluster cluster =
          new LogCluster(
              ATHENS,
              List.of(ATHENS, BYZANTIUM),
              Quorum.majority(2),
              stalling,
              new LocalTimer(),
              Workers.threads("a"),
              LogOptions.DEFAULTS.withTimes(Duration.ofHours(1), Duration.ofMinutes(10)));
      LogOpener own = (disk, knownLsn) -> new StallingLog(copies.open(disk, knownLsn));
      return QuorumWal.opener(cluster, own, false, replica -> network.join(ATHENS, replica))
          .open(new SimDisk("a"), 0);
    }

    private final class StallingLog extends ForwardingWal {
      StallingLog(Wal log) {
        super(log);
      }

      @Override
      public long tryAppend(ByteBuffer record) throws IOException {
        standStillOnce();
        return super.tryAppend(record);
      }

      @Override
      public void await(long lsn, Level level, AckListener listener) throws IOException {
        if (!started) {
          super.await(lsn, level, listener);
        }
      }
    }
  }
}
