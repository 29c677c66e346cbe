package org.ackmark.results.text;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.ackmark.results.text.Columns.Column;

/**
 * Lays out table cells in columns as wide as their widest cell. Columns are two spaces apart, but
 * gaps shrink to one space, starting from the right, if the line is too long. If the line is too
 * long even with narrow gaps, the names in the first column are truncated.
 */
public final class Grid {
  private static final int MIN_NAME_WIDTH = 8;

  private final List<? extends Column<?>> columns;
  private final List<List<String>> rows;
  private final TableStyle style;
  private final int[] widths;
  private final int wideGaps;

  private final boolean whole;

  Grid(List<? extends Column<?>> columns, List<List<String>> rows, int margin, TableStyle style) {
    this.columns = columns;
    this.rows = rows.stream().map(row -> row.stream().map(style::printable).toList()).toList();
    this.style = style;
    this.widths = natural();
    int excess = margin + lengthWithNarrowGaps() - style.width();
    this.wideGaps = Math.clamp(-excess, 0, columns.size() - 1);
    widths[0] = excess > 0 ? shorter(widths[0], widths[0] - excess) : widths[0];
    this.whole = excess <= 0;
  }

  private static int shorter(int width, int wished) {
    return Math.min(width, Math.max(MIN_NAME_WIDTH, wished));
  }

  /** Returns whether the lines fit without truncating a name. */
  public boolean fitsWhole() {
    return whole;
  }

  public int length() {
    return lengthWithNarrowGaps() + wideGaps;
  }

  public List<String> head() {
    return List.of(
        line(columns.stream().map(Column::above).toList()),
        line(columns.stream().map(Column::head).toList()));
  }

  /** Returns the non-blank heading lines and a rule, each after the margin. */
  public List<String> top(String margin) {
    List<String> lines = new ArrayList<>();
    head().stream()
        .filter(line -> !line.isBlank())
        .forEach(line -> lines.add(style.strong(margin + line)));
    lines.add(style.faint(margin + style.rule(length())));
    return lines;
  }

  public List<String> body() {
    return rows.stream().map(this::line).toList();
  }

  private int[] natural() {
    int[] natural = new int[columns.size()];
    for (int i = 0; i < natural.length; i++) {
      natural[i] = Math.max(columns.get(i).above().length(), columns.get(i).head().length());
      for (List<String> row : rows) {
        natural[i] = Math.max(natural[i], row.get(i).length());
      }
    }
    return natural;
  }

  private int lengthWithNarrowGaps() {
    return widths.length - 1 + IntStream.of(widths).sum();
  }

  private String line(List<String> cells) {
    StringBuilder line = new StringBuilder();
    for (int i = 0; i < widths.length; i++) {
      String cell = shortened(cells.get(i), widths[i]);
      String space = " ".repeat(Math.max(0, widths[i] - cell.length()));
      line.append(columns.get(i).numbers() ? space + cell : cell + space);
      line.append(i < wideGaps ? "  " : " ");
    }
    return line.toString().stripTrailing();
  }

  private String shortened(String cell, int width) {
    return cell.length() <= width ? cell : cell.substring(0, width - 1) + style.ellipsis();
  }
}
