package org.ackmark.bench.crash.driver;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Extracts the error message from a failed program's standard error. The message is usually the
 * last line, but a stack trace or shutdown messages may follow it. Thread-safe.
 */
final class ErrorLines {
  private static final int SHOWN = 240; // characters of a line
  private static final int SEARCHED = 4096; // characters of a line

  /** The marks of a reason, the strongest first. */
  private static final List<Pattern> MARKS =
      List.of(
          Pattern.compile("(?i)\\b(panic|fatal)\\b(?![.(])"),
          Pattern.compile("(?i)(error|exception)\\b(?![.(])|corrupt"));

  private final String[] marked = new String[MARKS.size()]; // the last of each; guarded by this
  private String last = ""; // guarded by this
  private boolean inStackTrace; // whether the last line is indented; guarded by this

  synchronized void add(String line) {
    if (line.isBlank()) {
      return;
    }
    last = line.substring(0, Math.min(line.length(), SEARCHED)).strip();
    inStackTrace = Character.isWhitespace(line.charAt(0));
    for (int i = 0; i < marked.length && !inStackTrace; i++) {
      marked[i] = MARKS.get(i).matcher(last).find() ? last : marked[i];
    }
  }

  /**
   * Returns the line that looks most like a reason, and the last one; empty if there are no lines.
   *
   * @param directory the program's directory, whose temporary path is left out
   */
  synchronized String said(Path directory) {
    for (String line : marked) {
      if (line != null) {
        return shown(line, directory)
            + (inStackTrace || line.equals(last) ? "" : " ... " + shown(last, directory));
      }
    }
    return shown(last, directory);
  }

  private static String shown(String line, Path directory) {
    return Words.shortened(line.replace(directory.toAbsolutePath() + "/", ""), SHOWN);
  }
}
