package org.ackmark.results.judge.watch;

import java.util.List;
import org.ackmark.results.model.Checks;
import org.ackmark.results.model.Labelled;
import org.ackmark.results.model.Latency;

/**
 * Write and sync statistics for a file family of a traced program. A family is a single file, or
 * several files on one disk whose paths differ only in numbers, such as {@code wal-1.log} and
 * {@code wal-2.log}. Immutable.
 *
 * @param name the path suffix that uniquely identifies the family, such as {@code pg_wal/*}
 * @param path its path, with {@code *} where its files differ; absent if they have no name
 * @param disk the {@link WatchedDisk#name} of its file system; absent if that is not known
 * @param direct whether most writes bypassed the page cache with {@code O_DIRECT}
 * @param mapped whether it was mapped for writing, so that there may be more writes than were seen
 * @param blocks the most common allocation state of the disk blocks that were written; absent if
 *     unknown
 * @param writes statistics on its writes, including synchronous writes
 * @param syncs statistics on its syncs, including synchronous writes
 * @param methods how often each sync method was used, most frequent first; empty if the files were
 *     never synced
 * @param writtenBytes the sum of all writes
 * @param peakSyncsPerSecond the highest number of syncs in any full second of the trace
 * @param concurrentSyncs the mean number of concurrent syncs, over the time in which at least one
 *     was in progress; 0 without syncs
 * @param unsynced how long written data waited for a sync; absent if nothing was written
 * @param syncIntervalNs the time between its syncs; absent unless they seem to follow a timer
 * @param namelessSyncs the syncs of files that had no name, and got none later; absent if there
 *     were none
 * @param writeBackNs the time in {@code sync_file_range} with a wait flag; absent without such
 *     calls
 * @param shape its sizes and bursts; absent before 1.5
 * @param steps time series with a bucket width of {@link WatchResult#stepNs}
 */
public record FileFamily(
    String name,
    String path,
    Kind kind,
    String disk,
    boolean direct,
    boolean mapped,
    Blocks blocks,
    Calls writes,
    Calls syncs,
    List<MethodCount> methods,
    long writtenBytes,
    long peakSyncsPerSecond,
    double concurrentSyncs,
    Unsynced unsynced,
    Long syncIntervalNs,
    Long namelessSyncs,
    Long writeBackNs,
    Shape shape,
    List<Step> steps) {

  /** The type of a family's members. */
  public enum Kind implements Labelled {
    FILES,
    /** Directories, whose syncs make names durable. */
    FOLDERS,
    /** Whole file systems, synced by {@code sync} or {@code syncfs}. */
    FILE_SYSTEMS,
    /** Files or directories whose names could not be found out, of any kind and on any disk. */
    UNNAMED
  }

  /**
   * The state of the blocks that a write goes to. The state determines which metadata a sync must
   * also write.
   */
  public enum Blocks implements Labelled {
    OVERWRITTEN,
    /** They lie within the file's size, but were never written. */
    RESERVED,
    /** The write makes the file longer. */
    GROWING
  }

  /**
   * The calls of one kind. Immutable.
   *
   * @param count all calls, including the failed and the unfinished ones
   * @param failed the calls that returned an error
   * @param totalNs the sum of their times
   * @param p50Bytes the median write size or, for syncs, the median number of bytes written since
   *     the last sync of the same file; absent without calls
   * @param p99Bytes its 99th percentile; absent without calls
   */
  public record Calls(
      long count, long failed, long totalNs, Latency latency, Long p50Bytes, Long p99Bytes) {
    public Calls {
      Checks.present("latency", latency);
    }
  }

  /** How often a method was used. Immutable. */
  public record MethodCount(SyncMethod method, long count) {
    public MethodCount {
      Checks.present("method", method);
    }
  }

  /**
   * Statistics on unsynced data, which was at risk on power loss. The kernel may have written the
   * data back earlier, but that is not guaranteed. Immutable.
   *
   * @param longestNs the longest time from the end of a write to the end of the sync that covered
   *     it, to the deletion of its file, or to the end of the watch
   * @param stillWaiting whether that longest wait had not ended when the watch did
   * @param leftBytes bytes still unsynced when the watch ended
   * @param deletedBytes bytes deleted or truncated before they were synced
   */
  public record Unsynced(long longestNs, boolean stillWaiting, long leftBytes, long deletedBytes) {}

  /**
   * The calls that ended within one step of time. Immutable.
   *
   * @param slowestWriteNs 0 without writes
   * @param slowestSyncNs 0 without syncs
   */
  public record Step(long syncs, long writtenBytes, long slowestWriteNs, long slowestSyncNs) {}

  public FileFamily {
    Checks.present("name", name);
    Checks.present("kind", kind);
    Checks.present("writes", writes);
    Checks.present("syncs", syncs);
    methods = List.copyOf(Checks.present("methods", methods));
    steps = List.copyOf(Checks.present("steps", steps));
  }

  public boolean syncedBy(SyncMethod method) {
    return methods.stream().anyMatch(used -> used.method() == method);
  }

  /** Returns whether {@link #unsynced} is present, and rests on all writes and their files. */
  public boolean unsyncedKnown() {
    return unsynced != null && !mapped && kind != Kind.UNNAMED;
  }

  /** Returns whether a sync may have covered writes that were not seen as those of its file. */
  public boolean syncBytesHidden() {
    return (mapped || kind == Kind.UNNAMED) && syncs.count() > 0;
  }

  /**
   * Returns the bytes that a sync usually covered; null if that is not known. That is the median,
   * unless large syncs are frequent and far above it, as in a journal whose header is synced by
   * itself. Then it is the mean.
   */
  public Long syncBytes() {
    if (syncBytesHidden() || kind == Kind.FOLDERS || syncs.p50Bytes() == null) {
      return null;
    }
    long unsyncedBytes = unsynced == null ? 0 : unsynced.leftBytes() + unsynced.deletedBytes();
    long mean = (writtenBytes - unsyncedBytes) / Math.max(1, syncs.count());
    boolean frequent = syncs.p99Bytes() != null && syncs.p99Bytes() >= mean;
    return frequent && mean > 2 * syncs.p50Bytes() ? mean : syncs.p50Bytes();
  }
}
