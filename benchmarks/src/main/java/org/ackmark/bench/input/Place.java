package org.ackmark.bench.input;

/**
 * The place of a part of a profile: a file with line and column counted from 1, or a command-line
 * option, which has neither. Immutable.
 */
public record Place(String source, int line, int column) {

  /** Returns the place of a whole file or a command-line option. */
  public static Place of(String source) {
    return new Place(source, 0, 0);
  }

  @Override
  public String toString() {
    return line == 0 ? source : source + ":" + line + ":" + column;
  }
}
