package org.ackmark.bench.process;

/** The size of the terminal, which the launcher passes in {@code COLUMNS} and {@code LINES}. */
public record TerminalSize(int columns, int lines) {
  private static final int USUAL_COLUMNS = 80;
  private static final int USUAL_LINES = 24;

  /** Takes the usual size for what the environment does not say. */
  public static TerminalSize ofThisProcess() {
    return of(System.getenv("COLUMNS"), System.getenv("LINES"));
  }

  static TerminalSize of(String columns, String lines) {
    return new TerminalSize(number(columns, USUAL_COLUMNS), number(lines, USUAL_LINES));
  }

  private static int number(String text, int usual) {
    return text != null && text.matches("[1-9][0-9]{0,4}") ? Integer.parseInt(text) : usual;
  }
}
