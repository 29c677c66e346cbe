package org.ackmark.bench.session;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.process.TerminalSize;

/**
 * The last lines of a terminal, which are updated in place: a few that change often, and a table
 * below them. The cursor rests on their first line, so nothing above is ever erased, even if
 * another program prints or the terminal changes its size. Not thread-safe.
 */
final class LiveArea {
  private static final String ERASE_LINE = "\r\u001b[K";
  private static final String ERASE_BELOW = "\r\u001b[J";

  /** A line that wraps would put the count of lines out. */
  private static final String WRAP_OFF = "\u001b[?7l";

  private static final String WRAP_ON = "\u001b[?7h";

  /** With less room, a table would show only its headings. */
  private static final int MIN_TABLE_LINES = 8;

  private final PrintStream stream;
  private final TerminalSize size;
  private List<String> drawnTable; // null while no table is on the screen

  LiveArea(PrintStream stream, TerminalSize size) {
    this.stream = stream;
    this.size = size;
  }

  /** Shows as much of both as fits. The table is drawn again only if it has changed. */
  void show(List<String> status, List<String> table) {
    List<String> lines = new ArrayList<>();
    status.stream().limit(size.lines()).map(this::cut).forEach(lines::add);
    boolean whole = !table.equals(drawnTable);
    if (whole) {
      lines.addAll(fitted(table, size.lines() - lines.size()));
    }
    String up = lines.size() > 1 ? "\r\u001b[" + (lines.size() - 1) + "A" : "";
    print(
        (whole ? ERASE_BELOW : ERASE_LINE)
            + WRAP_OFF
            + String.join("\n" + ERASE_LINE, lines)
            + WRAP_ON
            + up);
    drawnTable = table;
  }

  void erase() {
    print(ERASE_BELOW);
    drawnTable = null;
  }

  private String cut(String line) {
    return line.substring(0, Math.min(line.length(), size.columns() - 1));
  }

  /** A table that is too wide is left out, because a number that is cut would be misread. */
  private List<String> fitted(List<String> table, int room) {
    if (table.isEmpty()
        || room < MIN_TABLE_LINES
        || table.stream().anyMatch(line -> line.length() > size.columns())) {
      return List.of();
    }
    List<String> lines = new ArrayList<>(List.of(""));
    if (table.size() < room) {
      lines.addAll(table);
    } else {
      lines.addAll(table.subList(0, room - 2));
      lines.add(cut("(" + (table.size() - (room - 2)) + " more lines)"));
    }
    return List.copyOf(lines);
  }

  private void print(String text) {
    stream.print(text);
    stream.flush();
  }
}
