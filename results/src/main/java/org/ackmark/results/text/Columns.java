package org.ackmark.results.text;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/**
 * Defines the columns of a table. The same definition renders the table for a terminal and supplies
 * the cells for the HTML report. Columns are added from left to right. Not thread-safe.
 *
 * @param <R> the type of a row
 */
public final class Columns<R> {
  private static final int GAP = 2;

  /** A narrower column of wrapped text would be hard to read. */
  private static final int MIN_SENTENCE_WIDTH = 24;

  private final List<R> rows;
  private final List<Column<R>> columns = new ArrayList<>();
  private List<String> leastNeeded = List.of();
  private Function<R, String> mark;
  private Column<R> words;

  private Columns(List<R> rows) {
    this.rows = rows;
  }

  /**
   * One column.
   *
   * @param above first line of its heading, often empty
   * @param numbers whether it holds numbers, which are right-aligned
   */
  record Column<R>(String above, String head, boolean numbers, Function<R, String> cell) {
    String name() {
      return Columns.name(above, head);
    }
  }

  public static String name(String above, String head) {
    if (above.endsWith("-")) {
      return above.substring(0, above.length() - 1) + head;
    }
    return above.isEmpty() || above.endsWith("/") ? above + head : above + " " + head;
  }

  public static <R> Columns<R> of(List<R> rows) {
    return new Columns<>(rows);
  }

  public Columns<R> text(String head, Function<R, String> cell) {
    return text("", head, cell);
  }

  /** Adds a column of text with a two-line heading. */
  public Columns<R> text(String above, String head, Function<R, String> cell) {
    columns.add(new Column<>(above, head, false, cell));
    return this;
  }

  public Columns<R> number(String head, Function<R, String> cell) {
    return number("", head, cell);
  }

  /** Adds a column of numbers with a two-line heading. */
  public Columns<R> number(String above, String head, Function<R, String> cell) {
    columns.add(new Column<>(above, head, true, cell));
    return this;
  }

  /** Adds a last column of text, which a terminal wraps in the rest of the line. */
  public Columns<R> sentence(String head, Function<R, String> cell) {
    words = new Column<>("", head, false, cell);
    return this;
  }

  /** Starts each row on a terminal with a mark, which may be empty. */
  public Columns<R> marked(Function<R, String> sign) {
    mark = sign;
    return this;
  }

  /** Names the columns that a narrow terminal may drop, least important first. */
  public Columns<R> leastNeeded(String... names) {
    leastNeeded = List.of(names);
    return this;
  }

  public Columns<R> without(Collection<String> names) {
    Columns<R> copy = new Columns<>(rows);
    columns.stream().filter(c -> !names.contains(c.name())).forEach(copy.columns::add);
    copy.mark = mark;
    copy.words = words;
    return copy;
  }

  public List<String> heads() {
    return columns.stream().map(Column::name).toList();
  }

  public List<List<String>> cells() {
    return rows.stream()
        .map(row -> columns.stream().map(column -> column.cell.apply(row)).toList())
        .toList();
  }

  /** Returns the table as text for a terminal, with a final line end. */
  public String render(TableStyle style) {
    return String.join("\n", lines(style)) + "\n";
  }

  /** Returns the table as terminal lines: headings, rows, and a note on any dropped columns. */
  public List<String> lines(TableStyle style) {
    List<String> leftOut = new ArrayList<>();
    Columns<R> shown = this;
    while (leftOut.size() < leastNeeded.size() && !shown.grid(style).fitsWhole()) {
      leftOut.add(leastNeeded.get(leftOut.size()));
      shown = without(leftOut);
    }
    List<String> lines = shown.lines(shown.grid(style), style);
    if (!leftOut.isEmpty()) {
      lines.addAll(Footnotes.noRoom(leftOut, style));
    }
    return lines;
  }

  private List<String> lines(Grid grid, TableStyle style) {
    List<String> lines = new ArrayList<>();
    String margin = " ".repeat(margin());
    int end = margin() + grid.length() + GAP;
    grid.head().stream().filter(line -> !line.isBlank()).forEach(line -> lines.add(margin + line));
    if (words != null && !words.head.isEmpty()) {
      lines.add(padded(lines.removeLast(), end) + words.head);
    }
    lines.replaceAll(style::strong);
    List<String> body = grid.body();
    for (int i = 0; i < rows.size(); i++) {
      String sign = mark == null ? "" : mark.apply(rows.get(i));
      String line = padded(sign, margin()) + body.get(i);
      String said = words == null ? "" : style.printable(words.cell.apply(rows.get(i)));
      lines.addAll(
          said.isEmpty()
              ? List.of(line)
              : Wrapping.beside(padded(line, end), said, Math.max(style.width(), end + GAP)));
    }
    return lines;
  }

  private static String padded(String text, int length) {
    return text + " ".repeat(Math.max(0, length - text.length()));
  }

  private int margin() {
    return mark == null ? 0 : GAP;
  }

  private Grid grid(TableStyle style) {
    int longest =
        words == null
            ? -GAP
            : rows.stream().mapToInt(row -> words.cell.apply(row).length()).max().orElse(0);
    return grid(margin() + GAP + Math.min(MIN_SENTENCE_WIDTH, longest), style);
  }

  /** Lays the table out for a terminal, leaving {@code margin} characters free in each line. */
  public Grid grid(int margin, TableStyle style) {
    return new Grid(columns, cells(), margin, style);
  }
}
