package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.ackmark.bench.crash.lab.BenchmarkLoad;
import org.ackmark.bench.crash.lab.Commit;
import org.ackmark.bench.crash.lab.CoverageCounter;
import org.ackmark.bench.crash.lab.NumberedRecord;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.process.Tasks;
import org.ackmark.quorum.Quorum;
import org.ackmark.results.model.ThreadKind;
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
  private static final int MAX_RECORD_BYTES = 1 << 10;

  // The ranges overlap, so that a sync ends before a message arrives in some cuts and after it in
  // others.
  private static final long MIN_DELAY_NS = 100_000;
  private static final long MAX_SYNC_NS = 5_000_000;
  private static final long MAX_LINK_NS = 1_000_000;

  private final WalOptions options;
  private final SplittableRandom random;
  private final RecordScript script;
  private final long cutAfter; // acknowledgements
  private final long lagAfter;
  private final List<Integer> laggards;
  private final List<SimDisk> disks = new ArrayList<>();
  private final SimulatedReplicas replicas;
  private final CompletableFuture<List<SimDisk>> powerless = new CompletableFuture<>();
  private final CoverageCounter covered;
  private final BitSet acknowledged = new BitSet(); // guarded by this, as is all below
  private long lagSinceNs;
  private boolean ended;

  ReplicaLoad(
      Quorum quorum, WalOptions options, long seed, boolean lagging, CoverageCounter covered) {
    this.covered = covered;
    this.options = options;
    this.random = new SplittableRandom(seed);
    this.script =
        RecordScript.ofNumbered(seed, NumberedRecord.MIN_BYTES, MAX_RECORD_BYTES).resumedAfter(1);
    this.lagAfter = random.nextLong(2, IN_FLIGHT);
    this.cutAfter = lagAfter + IN_FLIGHT + random.nextInt(IN_FLIGHT);
    List<Integer> followers = new ArrayList<>(IntStream.range(1, quorum.n()).boxed().toList());
    Collections.shuffle(followers, random);
    this.laggards = followers.subList(0, lagging ? quorum.n() - quorum.w() : 0);
    this.replicas = new SimulatedReplicas(quorum, options, /* snapshots= */ false);
  }

  /**
   * Runs the load, and returns the state at the cut. Blocks until then.
   *
   * @param lying whether the disks report the syncs of records without doing them
   */
  ReplicaCut cut(ThreadKind threads, boolean lying) throws IOException, InterruptedException {
    List<SimDisk> synced;
    try (replicas) {
      Wal log = start();
      for (SimDisk disk : disks) {
        disk.syncDelay(delayUpTo(MAX_SYNC_NS));
        disk.faults().syncsLie(lying);
      }
      synced = awaitCut(log, threads);
    }
    List<SimDisk> whole = disks.stream().map(disk -> disk.crash(CrashClass.PROCESS, 0)).toList();
    return new ReplicaCut(options, script, acknowledged, synced, whole);
  }

  /** Waits until all replicas follow: one that is still joining would exaggerate the loss. */
  private Wal start() throws IOException, InterruptedException {
    disks.addAll(replicas.openEmpty());
    Wal log = replicas.lead(0, _ -> delayUpTo(MAX_LINK_NS));
    long lsn = log.append(script.record(1));
    log.await(lsn, log.level(), (_, _) -> {}); // the load reports a failure
    replicas.awaitAll(lsn);
    return log;
  }

  private Duration delayUpTo(long maxNs) {
    return Duration.ofNanos(random.nextLong(MIN_DELAY_NS, maxNs));
  }

  private void acknowledged(Commit commit) {
    if (isLast(commit)) {
      replicas.disconnect();
      powerless.complete(
          disks.stream().map(disk -> disk.crashLosingAll(CrashClass.POWER)).toList());
    }
  }

  /** Counts a commit. The last one must have begun too late to reach the laggards. */
  private synchronized boolean isLast(Commit commit) {
    if (ended) {
      return false;
    }
    covered.add(commit, script);
    acknowledged.set(Math.toIntExact(commit.lsn()));
    if (acknowledged.cardinality() == lagAfter) {
      laggards.forEach(replicas::disconnect);
      lagSinceNs = System.nanoTime();
    }
    ended = acknowledged.cardinality() >= cutAfter && commit.begunNs() - lagSinceNs > 0;
    return ended;
  }

  /** The records in flight fail after the cut, when the replicas are closed. */
  private List<SimDisk> awaitCut(Wal log, ThreadKind threads)
      throws IOException, InterruptedException {
    BenchmarkLoad.Writers writers = new BenchmarkLoad.Writers(threads, IN_FLIGHT, 0, MAX_RECORDS);
    Future<Void> load =
        Tasks.start("load", new BenchmarkLoad(log, script, writers, this::acknowledged)::write);
    replicas.await(
        () -> powerless.isDone() || (load.isDone() && !hasEnded()), "the planned power loss");
    if (!powerless.isDone()) {
      Tasks.result(load, "the log failed before the simulated power loss");
    }
    return powerless.resultNow();
  }

  private synchronized boolean hasEnded() {
    return ended;
  }
}
