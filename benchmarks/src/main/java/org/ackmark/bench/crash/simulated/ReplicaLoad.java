package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.process.Tasks;
import org.ackmark.quorum.Quorum;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.SimDisk;

/**
 * Writes to a new replicated log until a simulated power loss. The seed determines the records, the
 * latency of each disk and network link, and the acknowledgement that triggers the power loss.
 * Single use.
 *
 * <p>A commit needs only a write quorum of W replicas, so the remaining replicas may lag
 * arbitrarily far behind. Such a lag rarely arises by chance in a short run. The {@code lagging}
 * option therefore disconnects the remaining replicas while the last few records are written.
 */
final class ReplicaLoad {
  private static final int IN_FLIGHT = 64;
  private static final int MAX_RECORDS = 4 * IN_FLIGHT;
  private static final int VALUE_BYTES = 32;

  // The ranges overlap, so that a sync ends before a message arrives in some cuts and after it in
  // others.
  private static final long MIN_DELAY_NS = 100_000;
  private static final long MAX_SYNC_NS = 5_000_000;
  private static final long MAX_LINK_NS = 1_000_000;

  private final Quorum quorum;
  private final WalOptions options;
  private final SplittableRandom random;
  private final RecordScript script;
  private final long cutLsn;
  private final long lagLsn;
  private final List<Integer> laggards;
  private final List<SimDisk> disks = new ArrayList<>();
  private final SimulatedReplicas replicas;
  private final CompletableFuture<List<SimDisk>> powerless = new CompletableFuture<>();

  ReplicaLoad(Quorum quorum, WalOptions options, long seed, boolean lagging) {
    this.quorum = quorum;
    this.options = options;
    this.random = new SplittableRandom(seed);
    this.script = new RecordScript(seed, VALUE_BYTES);
    this.cutLsn = random.nextLong(IN_FLIGHT + 1, MAX_RECORDS);
    this.lagLsn = cutLsn - random.nextInt(IN_FLIGHT);
    List<Integer> followers = new ArrayList<>(IntStream.range(1, quorum.n()).boxed().toList());
    Collections.shuffle(followers, random);
    this.laggards = followers.subList(0, lagging ? quorum.n() - quorum.w() : 0);
    this.replicas = new SimulatedReplicas(quorum, options);
  }

  /**
   * Runs the load, and returns the state at the cut. Blocks until then.
   *
   * @param lying whether the disks report the syncs of records without doing them
   */
  ReplicaCut cut(boolean lying) throws IOException, InterruptedException {
    List<SimDisk> synced;
    try (replicas) {
      Wal log = start();
      for (SimDisk disk : disks) {
        disk.syncDelay(delayUpTo(MAX_SYNC_NS));
        disk.faults().syncsLie(lying);
      }
      for (int i = 0; i < IN_FLIGHT; i++) {
        append(log);
      }
      synced = awaitCut();
    }
    List<SimDisk> whole = disks.stream().map(disk -> disk.crash(CrashClass.PROCESS, 0)).toList();
    return new ReplicaCut(quorum, options, script, cutLsn, synced, whole);
  }

  /** Waits until all replicas follow: one that is still joining would exaggerate the loss. */
  private Wal start() throws IOException, InterruptedException {
    for (int number = 0; number < quorum.n(); number++) {
      disks.add(new SimDisk("replica " + number));
      replicas.open(number, disks.getLast());
    }
    Wal log = replicas.lead(0, _ -> delayUpTo(MAX_LINK_NS));
    long lsn = log.append(script.record(1));
    log.await(lsn, log.level(), this::failIfRefused);
    replicas.awaitAll(lsn);
    return log;
  }

  private Duration delayUpTo(long maxNs) {
    return Duration.ofNanos(random.nextLong(MIN_DELAY_NS, maxNs));
  }

  private synchronized void append(Wal log) throws IOException {
    if (!powerless.isDone()) {
      long lsn = log.appendedLsn() + 1;
      if (lsn == lagLsn) {
        laggards.forEach(replicas::disconnect);
      }
      log.append(script.record(lsn));
      log.await(lsn, log.level(), (acked, failure) -> acknowledged(log, acked, failure));
    }
  }

  private void acknowledged(Wal log, long lsn, IOException failure) {
    failIfRefused(lsn, failure);
    try {
      if (failure == null && lsn == cutLsn) {
        replicas.disconnect();
        powerless.complete(
            disks.stream().map(disk -> disk.crashLosingAll(CrashClass.POWER)).toList());
      }
      append(log);
    } catch (IOException | RuntimeException e) {
      powerless.completeExceptionally(e);
    }
  }

  /** Has no effect after the cut, when the records in flight must fail. */
  private void failIfRefused(long lsn, IOException failure) {
    if (failure != null && !powerless.isDone()) {
      powerless.completeExceptionally(new IOException("lsn=" + lsn + ": " + failure, failure));
    }
  }

  private List<SimDisk> awaitCut() throws IOException, InterruptedException {
    replicas.await(powerless::isDone, "lsn=" + cutLsn + ", at which the power loss was planned");
    return Tasks.result(powerless, "the log failed before the simulated power loss");
  }
}
