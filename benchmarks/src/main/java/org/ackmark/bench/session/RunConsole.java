package org.ackmark.bench.session;

import java.io.PrintStream;
import org.ackmark.results.text.TableStyle;
import org.ackmark.results.text.Wrapping;

/**
 * The console stream on which a run prints its notes and progress.
 *
 * @param terminal whether {@code notes} is a terminal, whose last line can be overwritten
 */
public record RunConsole(PrintStream notes, boolean terminal) {
  private static final String OVERWRITE = "\r\u001b[K";

  private static final int COLUMNS = 80;
  private static final int INDENT = 4;

  /** A line that wraps can't be overwritten, and a terminal has at least 80 columns. */
  private static final int MAX_COLUMNS = COLUMNS - 1;

  /** Replaces the last line of a terminal; an empty text clears it. Does nothing elsewhere. */
  public void overwrite(String text) {
    if (terminal) {
      String line = shown(text);
      notes.print(OVERWRITE + line.substring(0, Math.min(line.length(), MAX_COLUMNS)));
      notes.flush();
    }
  }

  /** Replaces the last line of a terminal; elsewhere prints a line, or more if it is long. */
  public void progress(String line) {
    if (terminal) {
      overwrite(line);
    } else if (shown(line).length() <= COLUMNS) {
      notes.println(shown(line));
    } else {
      Wrapping.lines(shown(line), COLUMNS, INDENT).forEach(notes::println);
    }
  }

  /** The launcher sets this variable for a terminal that shows ASCII only. */
  private static String shown(String text) {
    return System.getenv("ACKMARK_ASCII") == null ? text : TableStyle.plain().ascii().shown(text);
  }
}
