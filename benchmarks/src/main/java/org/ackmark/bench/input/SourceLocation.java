package org.ackmark.bench.input;

/**
 * A source location for error messages: a file with a 1-based line and column, or a command-line
 * option, which has no line or column. Immutable.
 */
public record SourceLocation(String source, int line, int column) {

  /** Returns the place of a whole file or a command-line option. */
  public static SourceLocation of(String source) {
    return new SourceLocation(source, 0, 0);
  }

  @Override
  public String toString() {
    return line == 0 ? source : source + ":" + line + ":" + column;
  }
}
