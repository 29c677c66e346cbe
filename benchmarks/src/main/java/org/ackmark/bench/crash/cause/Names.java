package org.ackmark.bench.crash.cause;

import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.ackmark.bench.trace.FileCall;

/**
 * Tracks the file names in the test directory while traced system calls are replayed, and counts
 * the differences from the names found after a crash. Not thread-safe.
 */
final class Names {
  static final String TOP = ".";

  private final NavigableMap<String, Long> files = new TreeMap<>();
  private final Set<String> found;
  private int differences;

  /**
   * Creates the names before a run.
   *
   * @param prepared the number of each file, by its name
   * @param found the names to compare with
   */
  Names(Map<String, Long> prepared, Set<String> found) {
    this.found = found;
    differences = found.size();
    prepared.forEach(this::put);
  }

  static boolean isInside(String path) {
    return !path.isEmpty() && !path.startsWith("/") && !path.startsWith("../");
  }

  static String folder(String path) {
    int slash = path.lastIndexOf('/');
    return slash < 0 ? TOP : path.substring(0, slash);
  }

  /** Returns a name without its numbers and hashes, so that files of one purpose share it. */
  static String pattern(String path) {
    return path.replaceAll("\\b[0-9a-f]{2}(?=/)|[0-9a-f]{8,}|[0-9]+", "#");
  }

  void apply(Change change) {
    FileCall call = change.call();
    if (change.removesName()) {
      remove(call.path());
      return;
    }
    if (change.is(FileCall.Kind.RENAME)) {
      // In the second half of an exchange the old name already belongs to the other file.
      if (files.getOrDefault(call.path(), call.file()) == call.file()) {
        remove(call.path());
      }
      new TreeMap<>(files.subMap(call.path() + '/', call.path() + (char) ('/' + 1)))
          .forEach((below, file) -> {
            remove(below);
            put(call.newPath() + below.substring(call.path().length()), file);
          });
    }
    put(change.name(), call.file());
  }

  private void put(String name, long file) {
    if (isInside(name) && files.put(name, file) == null) {
      differences += found.contains(name) ? -1 : 1;
    }
  }

  private void remove(String name) {
    if (files.remove(name) != null) {
      differences += found.contains(name) ? 1 : -1;
    }
  }

  int differences() {
    return differences;
  }

  Set<String> all() {
    return files.keySet();
  }

  /** Returns a name of each file that is also one of the crash state. */
  Map<Long, String> foundByFile() {
    Map<Long, String> names = new HashMap<>();
    files.forEach((name, file) -> {
      if (found.contains(name)) {
        names.put(file, name);
      }
    });
    return names;
  }

  static boolean isFolder(FileCall call) {
    return call.has(FileCall.Flag.FOLDER) || call.path().equals(TOP);
  }
}
