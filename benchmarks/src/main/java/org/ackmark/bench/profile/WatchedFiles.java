package org.ackmark.bench.profile;

import org.ackmark.results.watch.FileFamily.Blocks;
import org.ackmark.results.watch.SyncMethod;

/**
 * One entry of a {@link WatchedWorkload}: a program's write and sync pattern for one group of
 * similarly named files. Immutable.
 *
 * @param sync how they are made durable; null if they never are
 * @param direct whether the writes bypass the page cache
 * @param bytesPerWrite the mean
 * @param syncsPerSecond the mean; 0 if they are never synced
 * @param peakSyncsPerSecond the most syncs within one second; 0 if that is not known
 * @param bytesPerSync the median of what was written since the last sync
 * @param concurrentSyncs the number of threads that sync at the same time
 * @param watchedP50Ns the median time of a sync where it was watched; null if it is not known
 * @param watchedP99Ns its 99th percentile; null if it is not known
 */
public record WatchedFiles(
    String name,
    SyncMethod sync,
    boolean direct,
    Blocks blocks,
    double writesPerSecond,
    long bytesPerWrite,
    double syncsPerSecond,
    double peakSyncsPerSecond,
    long bytesPerSync,
    int concurrentSyncs,
    Long watchedP50Ns,
    Long watchedP99Ns) {
  static final double MIN_PER_SECOND = 0.01;
  static final long MAX_PER_SECOND = 10_000_000;
  static final long MAX_BYTES = 1L << 30;
  static final int MAX_CONCURRENT = 64;

  /** A program that syncs more rarely, or after more writes, syncs by a timer. */
  private static final double MIN_COMMITS_PER_SECOND = 2;

  private static final double MAX_WRITES_PER_COMMIT = 100;

  public double bytesPerSecond() {
    return writesPerSecond * bytesPerWrite;
  }

  /** Returns whether a sync ends a commit. If not, a write does, and syncs follow a timer. */
  public boolean syncsEachCommit() {
    return syncsPerSecond >= Math.min(MIN_COMMITS_PER_SECOND, writesPerSecond / 2)
        && writesPerSecond <= MAX_WRITES_PER_COMMIT * syncsPerSecond;
  }

  /** Returns the rate of the syncs or of the writes, whichever {@link #syncsEachCommit} names. */
  public double commitsPerSecond() {
    return syncsEachCommit() ? syncsPerSecond : writesPerSecond;
  }
}
