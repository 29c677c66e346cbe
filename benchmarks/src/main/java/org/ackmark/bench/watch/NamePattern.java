package org.ackmark.bench.watch;

import java.util.regex.Pattern;

/**
 * Derives wildcard patterns from file paths, by replacing the parts that vary between related
 * files, such as sequence numbers, with {@code *}.
 */
final class NamePattern {
  private static final Pattern NUMBER =
      Pattern.compile("(?<!\\p{Alnum})(?=\\p{XDigit}*\\d)\\p{XDigit}++(?!\\p{Alnum})|\\d+");
  private static final Pattern LONG_NUMBER =
      Pattern.compile("(?=\\p{XDigit}*\\d)\\p{XDigit}{12,}+");
  private static final Pattern STARS = Pattern.compile("\\*(?:[._-]?\\*)++");
  private static final Pattern EXTENSION = Pattern.compile("\\.\\p{Alpha}{1,8}$");

  private NamePattern() {}

  /** Replaces each decimal or hexadecimal number, and each row of them, by a star. */
  static String of(String path) {
    return STARS.matcher(NUMBER.matcher(path).replaceAll("*")).replaceAll("*");
  }

  /** Replaces only numbers of 12 or more digits. */
  static String ofLongNumbers(String path) {
    return STARS.matcher(LONG_NUMBER.matcher(path).replaceAll("*")).replaceAll("*");
  }

  /** Returns a star for the file's name, followed by its extension if it has one. */
  static String byExtension(String path) {
    return "*" + EXTENSION.matcher(path).results().findFirst().map(m -> m.group()).orElse("");
  }

  /**
   * Returns a path that stands for two. It keeps each directory and name that they share, and has
   * the general one where they differ.
   *
   * @param general a pattern of both, with as many directories
   */
  static String common(String first, String second, String general) {
    String[] parts = first.split("/", -1);
    String[] others = second.split("/", -1);
    String[] generals = general.split("/", -1);
    for (int i = 0; i < parts.length; i++) {
      parts[i] = parts[i].equals(others[i]) ? parts[i] : generals[i];
    }
    return String.join("/", parts);
  }

  /** Returns the path of the directory that holds a file. */
  static String folder(String path) {
    return path.substring(0, Math.max(1, path.lastIndexOf('/')));
  }

  static String fileName(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }
}
