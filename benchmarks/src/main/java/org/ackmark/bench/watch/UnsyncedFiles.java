package org.ackmark.bench.watch;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;
import org.ackmark.bench.trace.Disk;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.results.judge.watch.SyncMethod;

/**
 * Measures how long the data that a traced program writes remains unsynced. Each write is tracked
 * until its file is synced or deleted. The elapsed time is then added to the statistics for the
 * file's group of similarly named files ({@link Family}).
 */
final class UnsyncedFiles {
  static final int MAX_FILES = 20_000;

  private final LruMap<Long, WrittenFile> files = new LruMap<>(MAX_FILES, this::forget);
  private final Set<WrittenFile> unsynced = new LinkedHashSet<>();
  private final SequencedSet<FileLinks> linkable = new LinkedHashSet<>(); // by last use
  private long lastWriteNs;
  private long forgotten;

  private WrittenFile file(long number) {
    return files.getOrCreate(number, _ -> new WrittenFile());
  }

  private void used(WrittenFile file) {
    if (file.links.linkable()) {
      linkable.addLast(file.links);
    } else {
      linkable.remove(file.links);
    }
  }

  private void forget(WrittenFile file) {
    file.links.end(Long.MAX_VALUE);
    linkable.remove(file.links);
    if (unsynced.remove(file)) {
      file.leave(lastWriteNs);
      forgotten += file.links.none() ? 0 : 1;
    }
  }

  /** Adds a write that does not sync itself, and returns whether a sync of its file overlapped. */
  boolean wrote(FileCall call, Family family) {
    lastWriteNs = call.endNs();
    WrittenFile file = file(call.file());
    file.links.wrote(call);
    used(file);
    if (call.length() > 0) {
      file.family = family;
      file.wrote(call.endNs(), call.length());
      unsynced.add(file);
    }
    return file.syncedSince(call.startNs());
  }

  /** Adds a write that syncs itself. */
  void wroteSynced(FileCall call, Family family) {
    WrittenFile file = file(call.file());
    file.family = family;
    file.links.wrote(call);
    file.links.synced(call, family);
    used(file);
  }

  /** Notes that a sync has begun: of one file, or of all if the number is 0. */
  void syncBegan(long number, long ns) {
    if (number == 0) {
      unsynced.forEach(file -> file.closeBatch(ns));
    } else {
      file(number).syncBegan(ns);
    }
  }

  /** Adds the sync of one file, and returns the bytes that it made durable. */
  long synced(FileCall call, Family family, SyncMethod method) {
    WrittenFile file = file(call.file());
    file.syncEnded(call.endNs());
    file.links.synced(call, family);
    used(file);
    long bytes = call.failed() ? 0 : file.madeDurable(call.startNs(), call.endNs());
    if (bytes > 0 && !file.family.equals(family)) { // it was written under another name
      file.family.madeDurable(method);
    }
    if (!file.unsynced()) {
      unsynced.remove(file);
    }
    return bytes;
  }

  /** Adds the sync of a disk, or of all if it is null, and returns the bytes made durable. */
  long syncedAll(FileCall call, Disk disk, SyncMethod method) {
    long total = 0;
    Set<Family> covered = new HashSet<>();
    for (WrittenFile file : unsynced) {
      // The sync is probably meant for other files than those without a name.
      if (!call.failed() && !file.links.none() && (disk == null || disk.equals(file.family.disk))) {
        long bytes = file.madeDurable(call.startNs(), call.endNs());
        if (bytes > 0 && covered.add(file.family)) {
          file.family.madeDurable(method);
        }
        total += bytes;
      }
    }
    unsynced.removeIf(file -> !file.unsynced());
    return total;
  }

  boolean isUnsynced(long number) {
    WrittenFile file = files.get(number);
    return file != null && file.unsynced();
  }

  void linked(FileCall call) {
    WrittenFile file = file(call.file());
    file.links.add(1, call.endNs());
    used(file);
    // The trace does not show the source of every link. It is most likely the latest temporary
    // file.
    if (file.family == null && !linkable.isEmpty()) {
      linkable.removeLast().add(1, call.endNs());
    }
  }

  void linksCounted(long number, int links, long ns) {
    file(number).links.set(links, ns);
    used(file(number));
  }

  void unlinked(long number, long ns) {
    WrittenFile file = file(number);
    file.links.add(-1, ns);
    if (file.links.none()) {
      emptied(number, ns);
    }
  }

  /** Notes that a file has lost all its content. */
  void emptied(long number, long ns) {
    WrittenFile file = files.get(number);
    if (unsynced.remove(file)) {
      file.discard(ns);
    }
  }

  /**
   * Ends the watch. A temporary file that was first synced after {@code untilNs} may yet be linked.
   */
  void end(long ns, long untilNs) {
    files.forEach(file -> file.links.end(untilNs));
    unsynced.forEach(file -> file.leave(ns));
    unsynced.clear();
  }

  /** Returns the number of files that were given up while they had unsynced data. */
  long forgotten() {
    return forgotten;
  }
}
