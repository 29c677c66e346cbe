package org.ackmark.bench.crash.cause;

import static org.ackmark.bench.crash.cause.Snapshot.SECTOR_BYTES;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.ackmark.bench.machine.device.Extent;
import org.ackmark.bench.trace.FileCall.Kind;

/**
 * Determines which unsynced file changes were lost in a crash. File contents cannot be compared,
 * because the system call trace does not include the written data. Instead, a write counts as lost
 * in three cases: the file is too short to contain the write, the file has a hole at the write's
 * offset, or the affected disk sector was last persisted before the write call. Not thread-safe.
 */
final class LostChanges {
  private final Crash crash;
  private final Snapshot found;
  private final Snapshots snapshots;
  private final KeptWrites medium;
  private final Set<Change> missing;
  private final Map<Change, Long> torn = new HashMap<>(); // with the number of lost sectors
  private final Set<Long> uncreated = new HashSet<>();
  private final Map<Long, String> names;

  LostChanges(CallModel model, Crash crash, Snapshot found, Snapshots snapshots)
      throws IOException {
    this.crash = crash;
    this.found = found;
    this.snapshots = snapshots;
    medium = new KeptWrites(crash.kept());
    missing = new MissingNames(model, crash, found, snapshots, medium).find();
    missing.stream().filter(c -> c.is(Kind.CREATE)).forEach(c -> uncreated.add(c.file()));
    List<Change> changes = model.changes(0, crash.cutNs());
    Names left = model.prepared(found.names());
    changes.stream().filter(c -> c.isOfName() && !missing.contains(c)).forEach(left::apply);
    names = left.foundByFile();
    Set<Long> settled = new HashSet<>(); // files of which the state has a later change
    Set<Long> emptied = new HashSet<>();
    for (Change change : changes.reversed()) {
      if (change.isOfName() || emptied.contains(change.file())) {
        continue;
      }
      if (change.isUnsyncedAt(crash.cutNs())) {
        examine(change, settled.contains(change.file()));
      }
      if (!missing.contains(change) || torn.containsKey(change)) {
        settled.add(change.file());
        if (change.shortens() && change.offset() == 0) {
          emptied.add(change.file());
        }
      }
    }
  }

  private void examine(Change change, boolean settled) throws IOException {
    Optional<Snapshot.Entry> entry = entry(change.file());
    if (entry.isEmpty()) {
      if (uncreated.contains(change.file())) { // otherwise the program has removed it
        missing.add(change);
      }
    } else if (change.is(Kind.TRUNCATE)) {
      if (!settled && entry.get().sizeBytes() != change.offset()) {
        missing.add(change);
      }
    } else {
      LongPredicate stale = staleSince(change.file(), change.startNs());
      long size = entry.get().sizeBytes();
      long lost =
          sectors(change.offset(), change.end())
              .filter(s -> Math.min(change.end(), (s + 1) * SECTOR_BYTES) > size || stale.test(s))
              .count();
      if (lost > 0) {
        missing.add(change);
      }
      if (lost > 0 && lost < sectors(change.offset(), change.end()).count()) {
        torn.put(change, lost);
      }
    }
  }

  static LongStream sectors(long offset, long end) {
    return LongStream.range(offset / SECTOR_BYTES, Math.ceilDiv(end, SECTOR_BYTES));
  }

  /** Returns a test for the sectors of a file that certainly hold nothing newer than a time. */
  LongPredicate staleSince(long file, long atNs) throws IOException {
    Optional<Snapshot.Entry> entry = entry(file);
    if (entry.isEmpty() || atNs > medium.lastNs()) {
      return _ -> true;
    }
    List<Extent> extents = entry.get().extents();
    if (crash.mapsFiles()) {
      return sector ->
          extents.stream()
              .filter(extent -> !extent.unwritten())
              .noneMatch(extent -> wasWritten(extent, sector * SECTOR_BYTES, atNs));
    }
    List<Integer> now = entry.get().sectors();
    List<Integer> then =
        snapshots
            .before(crash, atNs)
            .flatMap(before -> before.entry(names.get(file)))
            .filter(before -> before.inode().equals(entry.get().inode()))
            .map(Snapshot.Entry::sectors)
            .orElse(List.of());
    return sector ->
        sector < Math.min(now.size(), then.size())
            && now.get((int) sector).equals(then.get((int) sector));
  }

  private boolean wasWritten(Extent extent, long fileOffset, long sinceNs) {
    long within = fileOffset - extent.fileOffset();
    return within >= 0
        && within < extent.lengthBytes()
        && medium.writtenNs(extent.deviceOffset() + within) > sinceNs;
  }

  /** Returns what the state holds of a file; nothing if it has no name there. */
  Optional<Snapshot.Entry> entry(long file) {
    return Optional.ofNullable(names.get(file)).flatMap(found::entry);
  }

  long cutNs() {
    return crash.cutNs();
  }

  /** Returns whether the state lacks all or a part of a change, which may come after the cut. */
  boolean lacks(Change change) {
    return missing.contains(change) || change.startNs() >= cutNs();
  }

  /** Returns whether another state of the same crash has more of a change. */
  boolean hasLessOf(Change change, LostChanges other) {
    return lacks(change)
        && (!other.lacks(change) || !Objects.equals(torn.get(change), other.torn.get(change)));
  }

  /** Returns whether the state has some sectors of a write, but not all. */
  boolean isTorn(Change change) {
    return torn.containsKey(change);
  }
}
