package org.ackmark.bench.watch;

import java.util.List;

/**
 * Shortens paths to their ends.
 *
 * @param paths all paths that must be told apart; that of a folder ends with a slash
 */
record ShortNames(List<String> paths) {
  /** Returns the shortest end that has a word and is the end of no other path. */
  String of(String path) {
    int slash = path.length() - 1;
    while ((slash = path.lastIndexOf('/', slash - 1)) > 0) {
      String end = path.substring(slash);
      boolean hasWord = NamePattern.of(end).codePoints().anyMatch(Character::isLetter);
      boolean onlyExtension = end.lastIndexOf("/*") == 0 && end.indexOf('/', 1) < 0;
      if (hasWord
          && !onlyExtension
          && paths.stream().noneMatch(other -> !other.equals(path) && other.endsWith(end))) {
        return end.substring(1);
      }
    }
    return path;
  }
}
