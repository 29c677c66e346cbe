package org.ackmark.bench.crash.cause;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.bench.trace.FileCall.Kind;

/**
 * Indexes a program's traced sync calls. Under POSIX, syncing a file makes its content and size
 * durable, and syncing a directory makes its entries durable. A sync covers only the changes made
 * before the sync started. Immutable.
 */
final class Syncs {
  private final Map<Long, NavigableMap<Long, FileCall>> byFile = new HashMap<>();
  private final Map<String, NavigableMap<Long, FileCall>> byPath = new HashMap<>();
  private final NavigableMap<Long, FileCall> ofAll = new TreeMap<>();

  Syncs(List<FileCall> calls) {
    for (FileCall call : calls) {
      if (call.kind() == Kind.SYNC) {
        byFile.computeIfAbsent(call.file(), _ -> new TreeMap<>()).put(call.startNs(), call);
        byPath.computeIfAbsent(call.path(), _ -> new TreeMap<>()).put(call.startNs(), call);
      } else if (call.kind() == Kind.SYNC_ALL) {
        ofAll.put(call.startNs(), call);
      }
    }
  }

  /** Returns the first sync of a range of a file that began after a time, even if it failed. */
  Optional<FileCall> ofData(long file, long offset, long end, long afterNs) {
    return first(byFile.get(file), afterNs, sync -> covers(sync, offset, end));
  }

  /** Returns the first sync of a directory that began after a time, even if it failed. */
  Optional<FileCall> ofFolder(String folder, long afterNs) {
    return first(byPath.get(folder), afterNs, _ -> true);
  }

  private Optional<FileCall> first(
      NavigableMap<Long, FileCall> own, long afterNs, Predicate<FileCall> covering) {
    Optional<FileCall> general =
        Optional.ofNullable(ofAll.ceilingEntry(afterNs)).map(Map.Entry::getValue);
    if (own != null) {
      for (FileCall sync : own.tailMap(afterNs).values()) {
        if (covering.test(sync)) {
          return general.filter(all -> all.endNs() < sync.endNs()).or(() -> Optional.of(sync));
        }
      }
    }
    return general;
  }

  static boolean covers(FileCall sync, long offset, long end) {
    return sync.offset() == FileCall.UNKNOWN
        || sync.length() == FileCall.UNKNOWN
        || (sync.offset() <= offset && end <= sync.offset() + sync.length());
  }

  /**
   * Returns when a sync made its changes durable. After a failed one they never are, because Linux
   * marks their pages as clean.
   */
  static long durableNs(Optional<FileCall> sync) {
    return sync.filter(call -> !call.failed()).map(FileCall::endNs).orElse(Change.NEVER);
  }

  /** Returns the directories whose entries a call changes, that of the new name first. */
  static List<String> folders(FileCall call) {
    List<String> names = new ArrayList<>(List.of(call.newPath()));
    if (call.kind() != Kind.LINK) {
      names.add(call.path());
    }
    return names.stream().filter(Names::isInside).map(Names::folder).distinct().toList();
  }

  /** Returns the syncs of a file that began between two times. */
  Stream<FileCall> of(long file, long fromNs, long toNs) {
    return byFile.containsKey(file) && fromNs <= toNs
        ? byFile.get(file).subMap(fromNs, toNs).values().stream()
        : Stream.empty();
  }
}
