package org.ackmark.results.text;

/** Escapes text for GitHub Markdown, also for use in a table cell. */
public final class Markdown {
  /** Longer text is unreadable in a cell. */
  private static final int MAX_LENGTH = 500;

  private static final String MEANINGFUL = "\\`*_[]|~$#@!";

  private Markdown() {}

  /** Escapes Markdown syntax and truncates overlong text. */
  public static String escaped(String text) {
    StringBuilder escaped = new StringBuilder();
    text.codePoints().limit(MAX_LENGTH).forEach(c -> append(escaped, c));
    return text.codePointCount(0, text.length()) > MAX_LENGTH ? escaped + "…" : escaped.toString();
  }

  private static void append(StringBuilder escaped, int c) {
    switch (c) {
      case '&' -> escaped.append("&amp;");
      case '<' -> escaped.append("&lt;");
      case '>' -> escaped.append("&gt;");
      default -> {
        if (MEANINGFUL.indexOf(c) >= 0) {
          escaped.append('\\');
        }
        escaped.appendCodePoint(Character.isISOControl(c) ? ' ' : c);
      }
    }
  }
}
