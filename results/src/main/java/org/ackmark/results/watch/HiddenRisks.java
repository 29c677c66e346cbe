package org.ackmark.results.watch;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.Quantities;

/** Describes how a traced program can lose data although it waits for the disk. Immutable. */
record HiddenRisks(WatchResult result) {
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
            f.syncIntervalNs() != null && f.kind() != FileFamily.Kind.FOLDERS && !showsInterval(f));
    return timed.stream()
        .map(FileFamily::syncIntervalNs)
        .max(Long::compare)
        .map(ns ->
            "Syncs of %s seem to follow a timer. If commits wait for it in the program's own buffer, which can't be traced, a crash can take the whole interval of %s."
                .formatted(Conclusions.names(timed), Quantities.time(ns)));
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
