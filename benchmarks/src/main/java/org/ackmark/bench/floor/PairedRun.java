package org.ackmark.bench.floor;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import org.ackmark.bench.floor.Pairing.CommitParts;
import org.ackmark.bench.machine.probe.Slice;
import org.ackmark.bench.subject.Recycler;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalCounters;

/**
 * Alternates slices of a log and of its floor in one process. For a replicated log, adds slices of
 * the same log without syncs.
 */
final class PairedRun {
  /** The first pairs are not measured, because the JIT compiler competes with the log. */
  private static final int WARM_UP_PAIRS = 10;

  /**
   * Additional unmeasured slices for a replicated log: each replica is a process that compiles its
   * own code on the same processors, and most of that code runs only once per group.
   */
  private static final int WARM_UP_SLICES_REPLICATED = 100;

  private static final long SLICES_OF_PAIR = 2;
  private static final long SLICES_OF_PARTS = 2;

  private final PairedLoad load;
  private final Sides.Opener opener;

  PairedRun(PairedLoad load, Sides.Opener opener) {
    this.load = load;
    this.opener = opener;
  }

  /**
   * Returns the time for this many pairs and the warm-up; preparing the files takes additional
   * time.
   */
  static long durationNs(PairedLoad load, int pairs, long sliceNs) {
    long slicesOfEach = SLICES_OF_PAIR + (load.hasParts() ? SLICES_OF_PARTS : 0);
    return (warmUpSlices(load) + (WARM_UP_PAIRS + pairs) * slicesOfEach) * sliceNs;
  }

  private static int warmUpSlices(PairedLoad load) {
    return load.log().replication().isPresent() ? WARM_UP_SLICES_REPLICATED : 0;
  }

  /**
   * Measures {@code pairs} pairs of slices of {@code sliceNs} each.
   *
   * @param progress receives the number of completed pairs; 0 or less during the warm-up
   * @throws InterruptedException if the calling thread was interrupted, between two slices
   */
  Pairing run(int pairs, long sliceNs, IntConsumer progress)
      throws IOException, InterruptedException {
    try (Sides sides = opener.open(load);
        Recycler _ = new Recycler(sides.log())) {
      ClosedLoop loop = new ClosedLoop(sides.log(), load, load.writers());
      ClosedLoop alone = new ClosedLoop(sides.log(), load, 1);
      List<Pairing.Pair> measured = new ArrayList<>();
      List<CommitParts> parts = new ArrayList<>();
      for (int i = 0; i < warmUpSlices(load); i++) {
        loop.slice(sliceNs);
        cleanIfUnsynced(sides.log());
        throwIfStopped();
      }
      for (int i = -WARM_UP_PAIRS; i < pairs; i++) {
        Beside beside = pair(sides, loop, sliceNs);
        if (load.hasParts()) {
          CommitParts part = parts(sides.unsyncedLog(), alone, beside.work, sliceNs, i % 2 == 0);
          if (i >= 0) {
            parts.add(part);
          }
        }
        cleanIfUnsynced(sides.log());
        throwIfStopped();
        if (i >= 0) {
          measured.add(beside.pair);
        }
        progress.accept(i + 1);
      }
      return new Pairing(measured, parts);
    }
  }

  /**
   * Syncs and empties a log that never syncs by itself, between slices. The recycler frees only
   * what is durable, so the log would fill the disk, and its write-back would slow the floor.
   */
  private void cleanIfUnsynced(Wal log) throws IOException, InterruptedException {
    long lastLsn = log.appendedLsn();
    if (load.variant().policy() == Variant.Policy.NEVER && log.durableLsn() < lastLsn) {
      log.await(lastLsn, Level.SYNCED);
      log.truncateBefore(lastLsn + 1);
    }
  }

  private static void throwIfStopped() throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException("the pairs were interrupted");
    }
  }

  /** Measures the parts of a commit. The order of the slices alternates from pair to pair. */
  private CommitParts parts(
      UnsyncedLog without, ClosedLoop alone, ClosedLoop.Work many, long sliceNs, boolean aloneFirst)
      throws IOException, InterruptedException {
    ClosedLoop.Work first = aloneFirst ? alone.slice(sliceNs) : null;
    UnsyncedLog.Slice unsynced = without.slice(load, sliceNs);
    ClosedLoop.Work synced = aloneFirst ? first : alone.slice(sliceNs);
    return new CommitParts(
        many.p50Ns(), synced.p50Ns(), unsynced.work().p50Ns(), unsynced.syncsPerCommit());
  }

  private record Beside(ClosedLoop.Work work, Pairing.Pair pair) {}

  private Beside pair(Sides sides, ClosedLoop loop, long sliceNs)
      throws IOException, InterruptedException {
    Slice before = sides.floor(sliceNs / 2);
    WalCounters counters = sides.counters();
    ClosedLoop.Work work = loop.slice(sliceNs);
    long syncs = sides.counters().since(counters).syncs();
    double floorNs = before.plus(sides.floor(sliceNs / 2)).meanNs();
    return new Beside(
        work, Pairing.Pair.of(work.commits(), work.elapsedNs(), syncs, floorNs, load.writers()));
  }
}
