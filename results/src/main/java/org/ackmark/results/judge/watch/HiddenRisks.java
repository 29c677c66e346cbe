package org.ackmark.results.judge.watch;

import java.util.List;
import java.util.Objects;

/** Decides which files of a traced program can lose data although they are synced. Immutable. */
public record HiddenRisks(WatchResult result) {
  /** A timer of one second fires a little less often, and the watch may miss one of its ticks. */
  public static final double NEARLY_ONE = 0.8;

  /** Data that waits this much longer than two syncs take has waited for a timer, not the disk. */
  private static final long LAG_NS = 100_000_000;

  /** The usual timers of commits tick at least once a second, and checkpoints are much rarer. */
  private static final long MIN_CHECKPOINT_NS = 2_000_000_000;

  /**
   * Returns the files that are written only when a timer syncs them, so that their data seems not
   * to wait.
   */
  public List<FileFamily> timed() {
    return result.onDisk(f ->
        f.syncIntervalNs() != null
            && f.kind() != FileFamily.Kind.FOLDERS
            && !showsInterval(f)
            && !isBesideALog(f));
  }

  /**
   * Returns whether the commits are in another family, for which this one is a checkpoint or a
   * spare segment. A file that the program appends to or syncs every second may itself be a log,
   * however often another is synced.
   */
  private boolean isBesideALog(FileFamily timed) {
    boolean checkpoint =
        timed.blocks() != FileFamily.Blocks.GROWING && timed.syncIntervalNs() > MIN_CHECKPOINT_NS;
    return (checkpoint || isRenamed(timed))
        && !result.onDisk(log -> carriesDataOf(log, timed)).isEmpty();
  }

  /** A log that recycles its segments renames them too, but keeps them in its family. */
  private boolean isRenamed(FileFamily family) {
    String file = family.name().substring(family.name().lastIndexOf('/') + 1);
    return result.renames().stream()
        .anyMatch(it -> it.from().equals(file) && !it.to().endsWith(file));
  }

  /**
   * A log gets at least the same data. Half is enough, because a watch may end before it is due.
   */
  private static boolean carriesDataOf(FileFamily log, FileFamily timed) {
    return log.syncs().count() >= 2 * timed.syncs().count()
        && 2 * log.writtenBytes() >= timed.writtenBytes();
  }

  private static boolean showsInterval(FileFamily family) {
    return lags(family) && family.unsynced().longestNs() >= NEARLY_ONE * family.syncIntervalNs();
  }

  /** Returns whether written data was left to wait, beyond a sync in progress and its own. */
  public static boolean lags(FileFamily family) {
    if (!family.unsyncedKnown()) {
      return false;
    }
    long slowestNs = Objects.requireNonNullElse(family.syncs().latency().maxNs(), 0L);
    long usualNs = Objects.requireNonNullElse(family.syncs().latency().p50Ns(), slowestNs);
    // Where writes far outnumber syncs, one slow sync must not hide that they wait for a timer.
    boolean batched = family.writes().count() > 100 * family.syncs().count();
    return family.unsynced().longestNs() - 2 * (batched ? usualNs : slowestNs) >= LAG_NS;
  }

  /** Returns whether the unsynced data of a family may also be in this other one. */
  public static boolean mayBeLogOf(FileFamily log, FileFamily data) {
    return log.kind() != FileFamily.Kind.FOLDERS
        && (log.syncs().count() > data.syncs().count() || !lags(log))
        && log.syncs().count() > 2;
  }
}
