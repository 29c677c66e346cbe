package org.ackmark.bench.session;

import java.io.PrintStream;
import java.util.List;
import java.util.function.Function;
import org.ackmark.bench.process.TerminalSize;
import org.ackmark.bench.process.TerminalWidth;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.TableStyle;
import org.ackmark.results.text.Wrapping;

/**
 * The stream on which a run prints its notes and progress. A terminal shows a bar, a status line
 * and a provisional table below the notes, and updates them in place. A log file gets plain lines.
 * Not thread-safe.
 */
public final class RunConsole {
  private static final int LOG_COLUMNS = 80;
  private static final int INDENT = 4;

  private final PrintStream notes;
  private final TableStyle style;
  private final LiveArea area; // null unless the stream is a terminal
  private Function<TableStyle, String> bar; // null if there is none
  private List<String> table = List.of();
  private boolean hasFigures;

  /** Creates a console of the size that the launcher has found. */
  public RunConsole(PrintStream notes, boolean terminal) {
    this(
        notes,
        // The launcher sets this variable for a terminal that shows ASCII only.
        new TableStyle(
            false,
            System.getenv("ACKMARK_ASCII") == null,
            terminal ? TerminalWidth.columns() : LOG_COLUMNS),
        terminal ? new LiveArea(notes, TerminalSize.ofThisProcess()) : null);
  }

  RunConsole(PrintStream notes, TableStyle style, LiveArea area) {
    this.notes = notes;
    this.style = style;
    this.area = area;
  }

  /** Returns the stream for lines that stay. It erases the progress, until its next change. */
  public PrintStream notes() {
    if (area != null) {
      area.erase();
    }
    return notes;
  }

  /** Replaces the status line of a terminal; an empty text erases all. Does nothing elsewhere. */
  public void overwrite(String text) {
    if (area == null) {
      return;
    }
    if (text.isEmpty()) {
      area.erase();
    } else {
      String status = style.printable(text);
      area.show(bar == null ? List.of(status) : List.of(bar.apply(style), status), table);
    }
  }

  /** Replaces the status line of a terminal; elsewhere prints a line, or more if it is long. */
  public void progress(String line) {
    progress(line, line);
  }

  /** Shows the progress in other words on a terminal, whose bar already says what is left. */
  void progress(String onTerminal, String inLog) {
    String line = style.shown(inLog);
    if (area != null) {
      overwrite(onTerminal);
    } else if (line.length() <= LOG_COLUMNS) {
      notes.println(line);
    } else {
      Wrapping.lines(line, LOG_COLUMNS, INDENT).forEach(notes::println);
    }
  }

  /** Puts a line above the status line of a terminal. It is asked for whenever that changes. */
  void showBar(Function<TableStyle, String> line) {
    bar = line;
  }

  /** Returns whether {@link #showFigures} would show anything. A log gets only the first. */
  public boolean wantsFigures() {
    return area != null || !hasFigures;
  }

  /** Prints provisional figures into a log. A terminal shows them with its next status line. */
  public void showFigures(Document figures) {
    if (area != null) {
      table = figures.lines(style);
    } else if (!hasFigures) {
      notes.println();
      figures.lines(style).forEach(notes::println);
      notes.println();
    }
    hasFigures = true;
  }

  /** Removes the bar, the status line and the provisional figures for good. */
  void end() {
    overwrite("");
    bar = null;
    table = List.of();
  }
}
