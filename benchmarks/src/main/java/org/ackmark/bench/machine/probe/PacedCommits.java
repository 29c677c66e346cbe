package org.ackmark.bench.machine.probe;

import java.io.IOException;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.results.model.Latency;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.PosixDisk;

/**
 * Times commits that arrive at random, as from independent clients. A commit waits for the sync in
 * progress, and then shares the next one with all others that wait. Immutable.
 *
 * @param groups the writes of the largest group; its rate is ignored
 * @param maxGroup the number of commits in that group
 * @param syncs the number of writes and syncs that each group waits for
 */
public record PacedCommits(WriteStream groups, int maxGroup, int syncs, double perSecond) {
  /** The commits that still wait at the end get this share of the time in addition. */
  private static final double DRAIN_SHARE = 0.25;

  /**
   * The result of one test. Immutable.
   *
   * @param keptUp whether every commit ended, and the queue was empty at some time in the last
   *     quarter of the test
   * @param latency the time from a commit's arrival to the end of its last sync
   */
  public record Result(
      double offeredPerSecond,
      double commitsPerSecond,
      boolean keptUp,
      double commitsPerGroup,
      Latency latency) {}

  /**
   * Runs the test, and deletes its file. Blocks for that time, and up to a quarter more.
   *
   * @throws IOException if a write or a sync failed
   */
  public Result run(MeasuredDirectory directory, long durationNs)
      throws IOException, UnavailableException {
    directory.requireWritable(groups.occupiedBytes());
    return run(new PosixDisk(directory.path()), durationNs);
  }

  Result run(Disk disk, long durationNs) throws IOException, UnavailableException {
    try (StreamWriter writer = new StreamWriter(disk, "paced-", groups)) {
      writer.open();
      return run(writer, durationNs);
    }
  }

  private Result run(StreamWriter writer, long durationNs)
      throws IOException, UnavailableException {
    SplittableRandom random = new SplittableRandom(1);
    LatencyHistogram times = new LatencyHistogram();
    long[] arrivedNs = new long[maxGroup];
    long startNs = ownNs(writer);
    long nowNs = 0;
    long emptyAtNs = 0;
    long written = 0;
    double dueNs = 0;
    while (dueNs < durationNs && nowNs < (1 + DRAIN_SHARE) * durationNs) {
      long wokeNs = 0; // a late wake-up is not the disk's fault
      while (nowNs < dueNs) {
        LockSupport.parkNanos((long) dueNs - nowNs);
        nowNs = ownNs(writer) - startNs;
        wokeNs = nowNs;
      }
      int size = 0;
      for (; size < maxGroup && dueNs <= nowNs; size++) {
        arrivedNs[size] = Math.max((long) dueNs, wokeNs);
        dueNs -= 1e9 / perSecond * Math.log1p(-random.nextDouble());
      }
      if (dueNs > nowNs) {
        emptyAtNs = (long) dueNs;
      }
      for (int i = 0; i < syncs; i++) {
        writer.step(groups.usualBytes() / maxGroup * size);
      }
      written++;
      nowNs = ownNs(writer) - startNs;
      for (int i = 0; i < size; i++) {
        times.record(nowNs - arrivedNs[i]);
      }
    }
    return new Result(
        perSecond,
        times.count() * 1e9 / Math.max(nowNs, durationNs),
        dueNs >= durationNs && emptyAtNs >= (1 - DRAIN_SHARE) * durationNs,
        (double) times.count() / written,
        times.latency());
  }

  /** This clock stops while a full file is replaced, which a system does in the background. */
  private static long ownNs(StreamWriter writer) {
    return System.nanoTime() - writer.upkeepNs();
  }
}
