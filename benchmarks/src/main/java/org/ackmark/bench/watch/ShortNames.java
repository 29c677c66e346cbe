package org.ackmark.bench.watch;

import java.util.List;

/**
 * Abbreviates file paths for display to their shortest unique suffix.
 *
 * @param paths all paths that must remain distinguishable; a directory path ends with a slash
 */
record ShortNames(List<String> paths) {
  /**
   * Returns the shortest end that begins with a word and is the end of no other path. A long number
   * in it, such as that of a log's segment, becomes a star.
   */
  String of(String path) {
    int slash = path.length() - 1;
    while ((slash = path.lastIndexOf('/', slash - 1)) > 0) {
      String end = path.substring(slash);
      if (!NamePattern.of(end).startsWith("/*")
          && paths.stream().noneMatch(other -> !other.equals(path) && other.endsWith(end))) {
        return NamePattern.ofLongNumbers(end.substring(1));
      }
    }
    return NamePattern.ofLongNumbers(path);
  }
}
