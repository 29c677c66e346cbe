package org.ackmark.results.judge.watch;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.model.Quantities;

/** Describes how a traced program can lose data although it waits for the disk. Immutable. */
record HiddenRisks(WatchResult result) {
  /** The usual timers of commits tick at least once a second, and checkpoints are much rarer. */
  private static final long MIN_CHECKPOINT_NS = 2_000_000_000;

  /** Returns a sentence for each reason why syncs made nothing durable. */
  List<String> syncsInVain() {
    List<String> sentences = new ArrayList<>();
    List<FileFamily> nameless = result.onDisk(family -> family.namelessSyncs() != null);
    if (!nameless.isEmpty()) {
      sentences.add(
          "%s: a synced file has no name, because it was deleted, replaced or never linked. Its data is lost when the program closes it or crashes."
              .formatted(Conclusions.names(nameless)));
    }
    for (WatchedDisk disk : result.disks()) {
      List<FileFamily> dropped =
          result.onDisk(f -> disk.name().equals(f.disk()) && result.syncsDropped(f).isPresent());
      if (!dropped.isEmpty()) {
        sentences.add(
            "Syncs of %s do not make data durable: %s."
                .formatted(Conclusions.names(dropped), Names.visible(disk.syncsDropped())));
      }
    }
    return sentences;
  }

  /**
   * Returns a warning if files are written only when a timer syncs them, so that their data seems
   * not to wait.
   */
  Optional<String> ownBuffer() {
    List<FileFamily> timed =
        result.onDisk(f ->
            f.syncIntervalNs() != null
                && f.kind() != FileFamily.Kind.FOLDERS
                && !showsInterval(f)
                && !isBesideALog(f));
    return timed.stream()
        .map(FileFamily::syncIntervalNs)
        .max(Long::compare)
        .map(ns ->
            "Syncs of %s seem to follow a timer. If commits wait for it in the program's own buffer, which can't be traced, a crash can take the whole interval of %s."
                .formatted(Conclusions.names(timed), Quantities.time(ns)));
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
    return Conclusions.lags(family)
        && family.unsynced().longestNs() >= Conclusions.NEARLY_ONE * family.syncIntervalNs();
  }

  /** Returns a warning if {@code sync_file_range} seems to stand in for a sync. */
  Optional<String> writeBackOnly() {
    List<FileFamily> files = result.onDisk(f -> f.writeBackNs() != null && f.methods().isEmpty());
    long ns = files.stream().mapToLong(FileFamily::writeBackNs).sum();
    return files.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "%s waited %s in sync_file_range, which does not make data durable."
                .formatted(Conclusions.names(files), Quantities.time(ns)));
  }
}
