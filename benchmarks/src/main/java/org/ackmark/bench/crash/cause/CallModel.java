package org.ackmark.bench.crash.cause;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.bench.trace.FileCall.Kind;

/**
 * Lists the file changes that a program made, based on its traced system calls. For each change,
 * computes the time from which POSIX guarantees that the change is durable. A real file system may
 * persist a change earlier. Immutable.
 */
final class CallModel {
  private final List<FileCall> calls;
  private final Syncs syncs;
  private final List<Change> changes = new ArrayList<>();
  private final Map<Long, List<Change>> byFile = new HashMap<>();
  private final Map<Long, Set<String>> names = new HashMap<>();
  private final Map<Long, String> patterns = new HashMap<>();
  private final Map<String, Long> prepared = new HashMap<>();

  /** Replays calls on the files that were there before them. */
  CallModel(List<FileCall> recorded, Snapshot before) {
    calls =
        recorded.stream()
            .filter(call -> call.kind() != Kind.OUTPUT)
            .sorted(Comparator.comparingLong(FileCall::startNs))
            .toList();
    syncs = new Syncs(calls);
    before.names().forEach(name -> prepared.put(name, 0L));
    Map<Long, Long> sizes = new HashMap<>();
    Map<Long, String> lastNames = new HashMap<>();
    for (FileCall call : calls) {
      if (call.file() == 0) {
        continue;
      }
      if (!names.containsKey(call.file())) {
        boolean old = call.kind() != Kind.CREATE && prepared.replace(call.path(), 0L, call.file());
        sizes.put(call.file(), old ? before.entry(call.path()).orElseThrow().sizeBytes() : 0);
        names.put(call.file(), new LinkedHashSet<>());
      }
      for (String name : List.of(call.path(), call.newPath())) {
        if (!name.isEmpty() && !call.failed() && names.get(call.file()).add(name)) {
          lastNames.put(call.file(), name);
        }
      }
      lastNames.putIfAbsent(call.file(), call.path());
      if (!call.failed()) {
        sizes.put(call.file(), replay(call, sizes.get(call.file())));
      }
    }
    lastNames.forEach((file, name) -> patterns.put(file, Names.pattern(name)));
  }

  /** Adds the change that a call makes, and returns the size of the file after it. */
  private long replay(FileCall call, long size) {
    return switch (call.kind()) {
      case WRITE -> {
        if (call.length() <= 0) {
          yield size;
        }
        long offset = call.offset() == FileCall.UNKNOWN ? size : call.offset();
        long end = offset + call.length();
        long durableNs =
            call.has(FileCall.Flag.SYNCED)
                ? call.endNs()
                : Syncs.durableNs(syncs.ofData(call.file(), offset, end, call.endNs()));
        add(new Change(call, offset, size, durableNs));
        yield Math.max(size, end);
      }
      case TRUNCATE -> {
        if (call.length() != size) {
          long durableNs = Syncs.durableNs(syncs.ofData(call.file(), 0, 0, call.endNs()));
          add(new Change(call, call.length(), size, durableNs));
        }
        yield call.length();
      }
      case CREATE, RENAME, LINK, SYMLINK, UNLINK, MKDIR, RMDIR -> {
        long durableNs =
            Syncs.folders(call).stream()
                .mapToLong(folder -> Syncs.durableNs(syncs.ofFolder(folder, call.endNs())))
                .max()
                .orElse(call.endNs());
        add(new Change(call, 0, size, durableNs));
        yield size;
      }
      default -> size;
    };
  }

  private void add(Change change) {
    changes.add(change);
    byFile.computeIfAbsent(change.file(), _ -> new ArrayList<>()).add(change);
  }

  /** Returns all calls in the order in which they began. */
  List<FileCall> calls() {
    return calls;
  }

  /** Returns the calls that began between two times. */
  Stream<FileCall> calls(long fromNs, long toNs) {
    return calls.stream()
        .dropWhile(call -> call.startNs() < fromNs)
        .takeWhile(call -> call.startNs() <= toNs);
  }

  Syncs syncs() {
    return syncs;
  }

  /** Returns all changes in the order in which they began. */
  List<Change> changes() {
    return changes;
  }

  /** Returns the changes that began between two times. */
  List<Change> changes(long fromNs, long toNs) {
    return changes.stream()
        .dropWhile(change -> change.startNs() < fromNs)
        .takeWhile(change -> change.startNs() <= toNs)
        .toList();
  }

  List<Change> changesOf(long file) {
    return byFile.getOrDefault(file, List.of());
  }

  /** Returns all names that a file has during the run. */
  Set<String> namesOf(long file) {
    return names.getOrDefault(file, Set.of());
  }

  /** Returns the pattern of the last name of a file, which stands for its purpose. */
  String patternOf(long file) {
    return patterns.getOrDefault(file, "");
  }

  /** Returns whether the files of the run differ both in their first and in their last patterns. */
  boolean hasSeveralKindsOfFiles() {
    Set<Long> files = new HashSet<>(byFile.keySet());
    calls.stream().filter(call -> call.kind() == Kind.MAP).forEach(map -> files.add(map.file()));
    return files.stream().map(this::patternOf).distinct().count() > 1
        && files.stream()
                .flatMap(file -> namesOf(file).stream().limit(1))
                .map(Names::pattern)
                .distinct()
                .count()
            > 1;
  }

  /** Returns the names before the run, to be compared with those that were found. */
  Names prepared(Set<String> found) {
    return new Names(prepared, found);
  }

  /** Returns the names that the program saw at a time. */
  Set<String> namesAt(long atNs) {
    Names all = prepared(Set.of());
    changes(0, atNs).stream().filter(Change::isOfName).forEach(all::apply);
    return all.all();
  }
}
