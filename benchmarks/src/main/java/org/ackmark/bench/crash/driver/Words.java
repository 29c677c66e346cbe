package org.ackmark.bench.crash.driver;

import java.util.regex.Pattern;

/**
 * String helpers for crash test drivers: splitting and abbreviating output lines, and shell
 * quoting.
 */
final class Words {
  private static final int SHOWN = 60; // characters
  private static final Pattern BLANKS = Pattern.compile("\\s+");

  private Words() {}

  /** Returns the words of a line; one empty word for an empty line. */
  static String[] of(String line) {
    return BLANKS.split(line.strip(), -1);
  }

  static String shortened(String text) {
    return shortened(text, SHOWN);
  }

  static String shortened(String text, int characters) {
    return text.length() <= characters ? text : text.substring(0, characters) + "...";
  }
}
