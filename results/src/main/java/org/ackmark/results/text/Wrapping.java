package org.ackmark.results.text;

import java.util.ArrayList;
import java.util.List;

/** Wraps text to a width. */
public final class Wrapping {
  private static final int GAP = 2;

  /** A text beside a long name overflows rather than lose its words. */
  private static final int MIN_WIDTH = 16;

  private Wrapping() {}

  /**
   * Replaces line ends and other control characters with spaces. A build server takes a line of
   * output that begins with {@code ::} for a command, so text from a file must not begin a line.
   */
  public static String oneLine(String text) {
    return text.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}\\u202a-\\u202e\\u2066-\\u2069]", " ");
  }

  /**
   * Wraps text, indenting all lines but the first. A word longer than a line is split. No line is
   * broken before {@code ::}, for the reason given at {@link #oneLine}.
   */
  public static List<String> lines(String text, int width, int indent) {
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder();
    for (String word : words(text, width - indent)) {
      if (!line.isEmpty() && !word.startsWith("::") && line.length() + 1 + word.length() > width) {
        lines.add(line.toString());
        line = new StringBuilder(" ".repeat(indent)).append(word);
      } else {
        line.append(line.isEmpty() ? "" : " ").append(word);
      }
    }
    lines.add(line.toString());
    return lines;
  }

  /** Returns a term in its own column, with its meaning wrapped beside it. */
  public static List<String> definition(String term, int termWidth, String meaning, int width) {
    String gap = " ".repeat(GAP);
    return beside(gap + term + " ".repeat(termWidth - term.length()) + gap, meaning, width);
  }

  /** Wraps text after a prefix, indenting the following lines by the prefix's length. */
  public static List<String> beside(String begin, String text, int width) {
    List<String> lines = new ArrayList<>();
    for (String line : lines(text, Math.max(MIN_WIDTH, width - begin.length()), 0)) {
      lines.add((lines.isEmpty() ? begin : " ".repeat(begin.length())) + line);
    }
    return lines;
  }

  private static List<String> words(String text, int longest) {
    List<String> words = new ArrayList<>();
    for (String word : text.strip().split("\\s+")) {
      for (int start = 0; start < word.length(); start += longest) {
        words.add(word.substring(start, Math.min(word.length(), start + longest)));
      }
    }
    return words;
  }

  /** Puts a non-breaking space between each number and its unit. */
  public static String unbroken(String text) {
    return text.replaceAll("(?<=\\d) (?=([nµum]?s|min|h|B|[KMG]iB|%)(?!\\w))", "\u00a0");
  }
}
