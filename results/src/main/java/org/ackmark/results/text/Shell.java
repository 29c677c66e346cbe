package org.ackmark.results.text;

/** Writes words of a command for a POSIX shell. */
public final class Shell {
  private Shell() {}

  /** Returns the text as one word, in which the shell expands nothing. */
  public static String quoted(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }
}
