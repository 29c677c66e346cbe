package org.ackmark.results.text;

import java.nio.file.Path;

/** Writes words of a command for a POSIX shell. */
public final class Shell {
  private Shell() {}

  /** Returns the text as one word, in which the shell expands nothing. */
  public static String quoted(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }

  /** Returns the text as one word, in quotes only if it needs them. */
  public static String word(String text) {
    return text.matches("[\\w./+-]+") ? text : quoted(text);
  }

  /** Returns a path as one word, without the home directory, so that a run can store it. */
  public static String word(Path path) {
    Path home = Path.of(System.getProperty("user.home"));
    boolean atHome = home.getNameCount() > 0 && path.startsWith(home);
    String text = (atHome ? home.relativize(path) : path).toString();
    return (atHome ? "~/" : text.startsWith("-") ? "./" : "") + (text.isEmpty() ? "" : word(text));
  }
}
