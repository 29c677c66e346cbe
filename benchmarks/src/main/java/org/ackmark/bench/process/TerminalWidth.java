package org.ackmark.bench.process;

import org.ackmark.results.text.Wrapping;

/** Determines the line width for terminal output. */
public final class TerminalWidth {

  /** With fewer columns no table fits, and longer lines are hard to read. */
  private static final int MIN_COLUMNS = 60;

  private static final int MAX_COLUMNS = 120;

  private TerminalWidth() {}

  /** Returns the width of the terminal, which the launcher passes in {@code COLUMNS}; else 80. */
  public static int columns() {
    return of(System.getenv("COLUMNS"));
  }

  static int of(String columns) {
    return Math.clamp(TerminalSize.of(columns, null).columns(), MIN_COLUMNS, MAX_COLUMNS);
  }

  /** Returns whole lines, with the text wrapped to this width beside its beginning. */
  public static String beside(String begin, String text) {
    return String.join("\n", Wrapping.beside(begin, text, columns())) + "\n";
  }
}
