package org.ackmark.bench.watch;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.trace.Disk;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.results.judge.watch.Renames;
import org.ackmark.results.store.json.Redactor;

/**
 * Counts a traced program's renames, and tracks each rename until its target directory is synced.
 */
final class RenameLedger {
  private static final int MAX_TALLIES = 32;
  private static final int MAX_FOLDERS = 1024;
  private static final int MAX_TIMES = 64;
  private static final String ANY_PATH = "/**/*";

  /** The renames to one pattern of paths. The former names are often random, so they may differ. */
  private static final class Tally {
    String from;
    String to;
    long count;
    long fileUnsynced;
    long folderUnsynced;

    void addFormer(String name) {
      if (from == null) {
        from = name;
      } else if (!from.equals(name)) {
        String pattern = NamePattern.of(name);
        from = NamePattern.of(from).equals(pattern) ? pattern : "*";
      }
    }
  }

  private record Rename(Tally tally, long ns) {}

  /** The renames that wait for a sync of one directory. Only the latest keep their times. */
  private record Folder(Disk disk, Deque<Rename> latest, Map<Tally, Long> older) {
    void add(Rename rename) {
      latest.addLast(rename);
      if (latest.size() > MAX_TIMES) {
        older.merge(latest.removeFirst().tally(), 1L, Long::sum);
      }
    }

    void synced(long startNs) {
      older.clear();
      latest.removeIf(rename -> rename.ns() <= startNs);
    }

    void countUnsynced(long untilNs) {
      older.forEach((tally, count) -> tally.folderUnsynced += count);
      latest.forEach(rename -> rename.tally().folderUnsynced += rename.ns() <= untilNs ? 1 : 0);
    }
  }

  private final Map<String, Tally> tallies = new LinkedHashMap<>();
  private final LruMap<String, Folder> folders = new LruMap<>(MAX_FOLDERS, this::forget);
  private final Redactor redactor;
  private long forgotten;

  RenameLedger(Redactor redactor) {
    this.redactor = redactor;
  }

  private void forget(Folder folder) {
    forgotten += folder.latest().isEmpty() ? 0 : 1;
  }

  void renamed(FileCall call, Disk disk, boolean fileUnsynced) {
    Tally tally = tally(redactor.redact(call.newPath()));
    tally.addFormer(NamePattern.fileName(redactor.redact(call.path())));
    tally.count++;
    tally.fileUnsynced += fileUnsynced ? 1 : 0;
    if (call.has(FileCall.Flag.SYNC_DIRECTORY)) {
      return;
    }
    folders
        .getOrCreate(
            NamePattern.folder(call.newPath()),
            _ -> new Folder(disk, new ArrayDeque<>(), new HashMap<>()))
        .add(new Rename(tally, call.endNs()));
  }

  private Tally tally(String to) {
    String pattern = NamePattern.of(to);
    boolean full = tallies.size() >= MAX_TALLIES && !tallies.containsKey(pattern);
    Tally tally = tallies.computeIfAbsent(full ? ANY_PATH : pattern, _ -> new Tally());
    if (full) {
      tally.to = ANY_PATH;
    } else {
      tally.to = tally.to == null ? to : NamePattern.common(tally.to, to, pattern);
    }
    return tally;
  }

  /** Notes that no rename waits for the call's path any more: it was synced, or removed. */
  void settled(FileCall call) {
    Folder folder = folders.get(call.path());
    if (folder != null) {
      folder.synced(call.startNs());
    }
  }

  /** Adds a successful sync of a disk, or of all if it is null. */
  void syncedAll(FileCall call, Disk disk) {
    folders.forEach(folder -> {
      if (disk == null || disk.equals(folder.disk())) {
        folder.synced(call.startNs());
      }
    });
  }

  /** Returns the number of directories that were given up while renames waited for their sync. */
  long forgotten() {
    return forgotten;
  }

  /**
   * Ends the watch, and returns the renames, those without a sync first.
   *
   * @param untilNs later renames are not reported as unsynced, because their directory sync may
   *     still follow
   */
  List<Renames> end(long untilNs) {
    folders.forEach(folder -> folder.countUnsynced(untilNs));
    ShortNames names = new ShortNames(tallies.values().stream().map(t -> t.to).toList());
    return tallies.values().stream()
        .map(t -> new Renames(t.from, names.of(t.to), t.count, t.fileUnsynced, t.folderUnsynced))
        .sorted(
            Comparator.comparingLong(Renames::fileUnsynced)
                .thenComparingLong(Renames::folderUnsynced)
                .reversed())
        .toList();
  }
}
