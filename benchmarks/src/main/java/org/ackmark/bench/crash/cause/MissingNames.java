package org.ackmark.bench.crash.cause;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.ackmark.bench.machine.device.Extent;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.results.stats.Bisection;

/**
 * Finds the directory operations (such as create, rename and unlink) lost in a crash. A file system
 * journal persists these operations in order, so a crash loses all operations after some point. To
 * find that point, this class replays the traced operations one by one. It picks the last point at
 * which the resulting file names best match the names on disk after the crash. Not thread-safe.
 */
record MissingNames(
    CallModel model, Crash crash, Snapshot found, Snapshots snapshots, KeptWrites medium) {
  /** Returns the unsynced changes that are missing. */
  Set<Change> find() throws IOException {
    List<Change> changes =
        model.changes(0, crash.cutNs()).stream().filter(Change::isOfName).toList();
    int kept = matching(changes.stream().filter(c -> c.startNs() < medium.lastNs()).toList());
    // A file that is replaced again and again leaves the same names each time.
    List<Integer> replacements =
        IntStream.range(0, kept).filter(i -> takesAFoundName(changes.get(i))).boxed().toList();
    int undone =
        Bisection.first(
            0, replacements.size(), i -> leftTheOldFile(changes.get(replacements.get(i))));
    if (undone < replacements.size()) {
      kept = matching(changes.subList(0, replacements.get(undone)));
    }
    Set<Change> missing = new HashSet<>(changes.subList(kept, changes.size()));
    correct(missing, changes, kept);
    missing.removeIf(change -> !change.isUnsyncedAt(crash.cutNs()));
    return missing;
  }

  /** Returns how many of these first changes leave the names that are most like the state's. */
  private int matching(List<Change> changes) {
    Names names = model.prepared(found.names());
    int best = 0;
    int fewest = names.differences();
    for (int i = 0; i < changes.size(); i++) {
      names.apply(changes.get(i));
      if (names.differences() <= fewest) {
        fewest = names.differences();
        best = i + 1;
      }
    }
    return best;
  }

  private boolean takesAFoundName(Change change) {
    return (change.removesName() || change.call().has(FileCall.Flag.REPLACES))
        && change.isUnsyncedAt(crash.cutNs())
        && found.names().contains(change.name());
  }

  /** Returns whether the state still has a file that is older than a replacement or a removal. */
  private boolean leftTheOldFile(Change change) throws IOException {
    Snapshot.Entry entry = found.entry(change.name()).orElseThrow();
    Change first = model.changesOf(change.file()).getFirst();
    List<Extent> data = entry.extents().stream().filter(extent -> !extent.unwritten()).toList();
    if (crash.mapsFiles()
        && change.publishes()
        && first.is(FileCall.Kind.CREATE)
        && !data.isEmpty()) {
      return data.stream()
          .allMatch(extent -> medium.writtenNs(extent.deviceOffset()) < first.startNs());
    }
    // From its first dropped write on, the device was ahead of the state.
    long atNs =
        crash.dropped().stream().mapToLong(Crash.Write::atNs).reduce(change.startNs(), Math::min);
    return snapshots
        .before(crash, atNs)
        .flatMap(before -> before.entry(change.name()))
        .filter(entry::equals)
        .isPresent();
  }

  /** Checks the last change of each name by itself, because btrfs keeps no order among files. */
  private void correct(Set<Change> missing, List<Change> changes, int kept) {
    Names matched = model.prepared(found.names());
    changes.subList(0, kept).forEach(matched::apply);
    Set<String> expected = model.namesAt(crash.cutNs());
    Map<String, Change> last = new HashMap<>();
    changes.forEach(change -> last.put(change.name(), change));
    last.forEach((name, change) -> {
      boolean there = found.names().contains(name);
      if (expected.contains(name) == change.removesName()) {
        return; // it was renamed since, or its directory was
      }
      if (there == change.removesName()) {
        missing.add(change);
      } else if (there != matched.all().contains(name)) {
        missing.remove(change);
      }
    });
  }
}
