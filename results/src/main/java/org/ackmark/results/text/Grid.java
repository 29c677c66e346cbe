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
final class Grid {
  private static final int GAP = 2;
  private static final int MIN_NAME_WIDTH = 8;

  /** A narrower column of wrapped text would be hard to read. */
  private static final int MIN_SENTENCE_WIDTH = 24;

  private final List<? extends Column<?>> columns;
  private final List<Columns.Row> rows;
  private final TableStyle style;
  private final String margin;
  private final int[] widths; // of all columns but that of sentences
  private final int excess;
  private final int wideGaps;

  Grid(Columns<?> table, TableStyle style) {
    this.columns = table.columns();
    this.rows = table.rows();
    this.style = style;
    this.margin = table.hasMarks() ? "  " : "";
    boolean sentences = columns.getLast().kind() == Columns.Kind.SENTENCE;
    this.widths =
        IntStream.range(0, columns.size() - (sentences ? 1 : 0)).map(this::natural).toArray();
    int reserved = sentences ? GAP + Math.min(MIN_SENTENCE_WIDTH, natural(widths.length)) : 0;
    this.excess = margin.length() + lengthWithNarrowGaps() + reserved - style.width();
    this.wideGaps = Math.clamp(-excess, 0, widths.length - 1);
    widths[0] = Math.min(widths[0], Math.max(MIN_NAME_WIDTH, widths[0] - excess + reserved));
  }

  /** Returns whether the lines fit without truncating a name. */
  boolean fitsWhole() {
    return excess <= 0;
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>(style.toned(Tone.STRONG, head()));
    for (Columns.Row row : rows) {
      if (row.group() != null) {
        lines.addAll(style.toned(Tone.FAINT, List.of(margin + style.rule(row.group(), length()))));
      }
      if (!row.above().isEmpty()) {
        lines.addAll(
            style.toned(
                row.tone(), Wrapping.beside(margin, style.printable(row.above()), style.width())));
      }
      lines.addAll(style.toned(row.tone(), lines(row.mark(), row.cells())));
    }
    return lines;
  }

  private List<String> lines(String mark, List<String> cells) {
    StringBuilder line = new StringBuilder(padded(mark, margin.length()));
    for (int i = 0; i < widths.length; i++) {
      String cell = shortened(style.printable(cells.get(i)), widths[i]);
      String space = " ".repeat(widths[i] - cell.length());
      line.append(columns.get(i).kind() == Columns.Kind.NUMBER ? space + cell : cell + space);
      line.append(i < wideGaps ? "  " : " ");
    }
    String sentence = cells.size() > widths.length ? style.printable(cells.getLast()) : "";
    if (!sentence.isEmpty() && fitsWhole()) {
      return Wrapping.beside(line + " ", sentence, style.width());
    }
    List<String> lines = new ArrayList<>(List.of(line.toString().stripTrailing()));
    if (!sentence.isEmpty()) { // it has no room beside its row
      lines.addAll(Wrapping.beside(margin + "  ", sentence, style.width()));
    }
    return lines;
  }

  private List<String> head() {
    List<String> lines = new ArrayList<>();
    int start = margin.length();
    for (int i = 0; i < widths.length; i++) {
      String banner = columns.get(i).banner();
      lines.add(" ".repeat(Math.clamp(style.width() - banner.length(), 0, start)) + banner);
      start += widths[i] + (i < wideGaps ? GAP : 1);
    }
    lines.addAll(lines("", columns.stream().map(Column::above).toList()));
    lines.addAll(lines("", columns.stream().map(Column::head).toList()));
    lines.removeIf(String::isBlank);
    return lines;
  }

  private int natural(int index) {
    Column<?> column = columns.get(index);
    return rows.stream()
        .mapToInt(row -> style.printable(row.cells().get(index)).length())
        .reduce(Math.max(column.above().length(), column.head().length()), Math::max);
  }

  private int length() {
    return lengthWithNarrowGaps() + wideGaps;
  }

  private int lengthWithNarrowGaps() {
    return widths.length - 1 + IntStream.of(widths).sum();
  }

  private String shortened(String cell, int width) {
    return cell.length() <= width ? cell : cell.substring(0, width - 1) + style.shown("…");
  }

  static String padded(String text, int length) {
    return text + " ".repeat(Math.max(0, length - text.length()));
  }
}
