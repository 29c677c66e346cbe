package org.ackmark.bench.profile;

import java.util.Optional;
import java.util.stream.Collectors;
import org.ackmark.bench.machine.probe.WriteStream;
import org.ackmark.bench.scenario.SizeMix;
import org.ackmark.results.judge.watch.FileFamily.Blocks;
import org.ackmark.results.judge.watch.SyncMethod;

/**
 * One entry of a {@link WatchedWorkload}: a program's write and sync pattern for one group of
 * similarly named files. Immutable.
 *
 * @param sync the method by which the files are synced; null if they are never synced
 * @param direct whether the writes bypass the page cache
 * @param bytesPerWrite the mean size of a write
 * @param syncsPerSecond the mean sync rate; 0 if the files are never synced
 * @param peakSyncsPerSecond the number of syncs in the busiest second; 0 if unknown
 * @param bytesPerSync the median number of bytes written between two syncs
 * @param concurrentSyncs the number of threads that sync at the same time
 * @param watchedP50Ns the median sync latency on the machine where the program was traced; null if
 *     unknown
 * @param watchedP99Ns the 99th percentile of that sync latency; null if unknown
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
    Long watchedP99Ns,
    FileShape shape) {
  static final double MIN_PER_SECOND = 0.01;
  static final long MAX_PER_SECOND = 10_000_000;
  static final long MAX_BYTES = 1L << 30;
  static final int MAX_CONCURRENT = 64;

  /** A program that syncs more rarely syncs by a timer. */
  private static final double MIN_COMMITS_PER_SECOND = 2;

  /** Sizes that explain less of the written bytes leave out unsynced files of the same name. */
  private static final double MIN_SIZED_SHARE = 0.75;

  /** Returns whether a check plays its syncs one by one, each after its writes. */
  public boolean syncsOften() {
    boolean inBursts = shape.bursts() != null && syncsPerSecond > 0;
    return shape.syncPeriodNs() == 0
        && (inBursts || syncsPerSecond >= FileShape.MIN_SYNCS_PER_SECOND);
  }

  /**
   * Returns the sizes of its syncs within these bounds; empty if they do not add up to its writes.
   */
  public Optional<SizeMix> sizes(long minBytes, long maxBytes) {
    return Optional.ofNullable(shape.sizes())
        .filter(mix -> mix.meanBytes() * syncsPerSecond >= MIN_SIZED_SHARE * bytesPerSecond())
        .map(mix ->
            SizeMix.of(
                mix.sizes().stream()
                    .collect(
                        Collectors.toMap(
                            size -> Math.clamp(size.bytes(), minBytes, maxBytes),
                            SizeMix.Size::weight,
                            Double::sum))));
  }

  public double bytesPerSecond() {
    return writesPerSecond * bytesPerWrite;
  }

  /** Returns whether a sync ends a commit. If not, a write does, and syncs follow a timer. */
  public boolean syncsEachCommit() {
    return syncsPerSecond >= Math.min(MIN_COMMITS_PER_SECOND, writesPerSecond / 2)
        && writesPerSecond <= WriteStream.MAX_WRITES_PER_COMMIT * syncsPerSecond;
  }

  /** Returns the rate of the syncs or of the writes, whichever {@link #syncsEachCommit} names. */
  public double commitsPerSecond() {
    return syncsEachCommit() ? syncsPerSecond : writesPerSecond;
  }
}
