package org.ackmark.results.text;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.ackmark.results.model.Phrases;

/**
 * Defines the columns of a table. The same definition serves the terminal, HTML, Markdown and CSV.
 * Columns are added from left to right. Not thread-safe.
 *
 * @param <R> the type of a row
 */
public final class Columns<R> {
  private final List<R> rows;
  private final List<Column<R>> columns = new ArrayList<>();
  private List<String> leastNeeded = List.of();
  private Function<R, String> mark;
  private Function<R, Tone> tone;
  private Function<R, ?> group;
  private Function<R, String> groupTitle;
  private Function<R, String> lineAbove = _ -> "";

  private Columns(List<R> rows) {
    this.rows = rows;
  }

  /** What a column holds. Numbers are right-aligned, and sentences are wrapped. */
  public enum Kind {
    TEXT,
    NUMBER,
    SENTENCE
  }

  /**
   * One column.
   *
   * @param above first line of its heading, often empty
   * @param value returns a cell's exact value; null if the column has only text
   * @param banner a heading over this column and those that follow, often empty
   */
  public record Column<R>(
      String above,
      String head,
      Kind kind,
      Function<R, String> cell,
      Function<R, ?> value,
      String banner) {
    public String name() {
      return Columns.name(above, head);
    }

    /** Returns the heading for an output that has one line for it. */
    public String title() {
      return Phrases.joined(" ", banner, name());
    }
  }

  /**
   * One row, as a renderer needs it.
   *
   * @param group the title of the group that begins here, which may be empty; null if none begins
   * @param above a line before the row, often empty
   * @param values the exact value of each cell, or its text; null if it is unknown
   */
  public record Row(
      String group, String above, String mark, Tone tone, List<String> cells, List<?> values) {
    /** Returns the first cell for an output that has no line above a row. */
    public String name() {
      return Phrases.joined(" ", above, cells.getFirst());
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
    return add(above, head, Kind.TEXT, cell);
  }

  public Columns<R> number(String head, Function<R, String> cell) {
    return number("", head, cell);
  }

  /** Adds a column of numbers with a two-line heading. */
  public Columns<R> number(String above, String head, Function<R, String> cell) {
    return add(above, head, Kind.NUMBER, cell);
  }

  /** Adds a last column of text, which a terminal wraps in the rest of the line. */
  public Columns<R> sentence(String head, Function<R, String> cell) {
    return add("", head, Kind.SENTENCE, cell);
  }

  public Columns<R> add(String above, String head, Kind kind, Function<R, String> cell) {
    columns.add(new Column<>(above, head, kind, cell, null, ""));
    return this;
  }

  /** Gives the last column exact values, by which a page sorts and which CSV holds. */
  public Columns<R> exactly(Function<R, ?> value) {
    Column<R> last = columns.removeLast();
    columns.add(new Column<>(last.above, last.head, last.kind, last.cell, value, last.banner));
    return this;
  }

  /** Puts a heading over the last column and those that follow. */
  public Columns<R> under(String banner) {
    Column<R> last = columns.removeLast();
    columns.add(new Column<>(last.above, last.head, last.kind, last.cell, last.value, banner));
    return this;
  }

  /** Draws a line below the headings. */
  public Columns<R> ruled() {
    return grouped(_ -> "");
  }

  /** Begins a group wherever the title changes. */
  public Columns<R> grouped(Function<R, String> title) {
    return grouped(title, title);
  }

  /** Begins a group wherever the key changes. */
  public Columns<R> grouped(Function<R, ?> key, Function<R, String> title) {
    group = key;
    groupTitle = title;
    return this;
  }

  /** Puts a line, unless it is empty, before each row. */
  public Columns<R> preceded(Function<R, String> line) {
    lineAbove = line;
    return this;
  }

  /** Sets the tone of each row. Without this, a row with a mark is a warning. */
  public Columns<R> toned(Function<R, Tone> ofRow) {
    tone = ofRow;
    return this;
  }

  /** Starts each row with a mark, which may be empty. */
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
    Columns<R> rest = with(List.of());
    String banner = ""; // of a column that is left out, and so now of the next
    for (Column<R> column : columns) {
      banner = column.banner.isEmpty() ? banner : column.banner;
      if (!names.contains(column.name())) {
        rest.columns.add(column);
        rest.under(banner);
        banner = "";
      }
    }
    return rest;
  }

  /** Returns a copy in which a column has another heading, and no banner. */
  public Columns<R> renamed(String name, String above, String head) {
    return with(
        columns.stream()
            .map(it ->
                it.name().equals(name)
                    ? new Column<>(above, head, it.kind, it.cell, it.value, "")
                    : it)
            .toList());
  }

  private Columns<R> with(List<Column<R>> some) {
    Columns<R> copy =
        of(rows).marked(mark).toned(tone).grouped(group, groupTitle).preceded(lineAbove);
    copy.columns.addAll(some);
    return copy;
  }

  public List<Column<R>> columns() {
    return List.copyOf(columns);
  }

  boolean hasMarks() {
    return mark != null;
  }

  public List<String> heads() {
    return columns.stream().map(Column::name).toList();
  }

  public List<List<String>> cells() {
    return rows().stream().map(Row::cells).toList();
  }

  /** Returns the text that all rows have in a column; empty if they differ, or it is absent. */
  public Optional<String> common(String name) {
    int index = heads().indexOf(name);
    List<String> all =
        index < 0 ? List.of() : cells().stream().map(it -> it.get(index)).distinct().toList();
    return all.size() == 1 ? Optional.of(all.getFirst()) : Optional.empty();
  }

  /** Returns the exact values of each row, by the names of their columns. */
  public List<Map<String, Object>> values() {
    List<Map<String, Object>> all = new ArrayList<>();
    for (Row row : rows()) {
      Map<String, Object> values = new LinkedHashMap<>();
      IntStream.range(0, columns.size())
          .forEach(i -> values.put(heads().get(i), row.values.get(i)));
      all.add(values);
    }
    return all;
  }

  public List<Row> rows() {
    return IntStream.range(0, rows.size()).mapToObj(this::row).toList();
  }

  private Row row(int index) {
    R row = rows.get(index);
    boolean begins =
        group != null && (index == 0 || !group.apply(row).equals(group.apply(rows.get(index - 1))));
    String sign = mark == null ? "" : mark.apply(row).strip();
    return new Row(
        begins ? groupTitle.apply(row) : null,
        lineAbove.apply(row),
        sign,
        tone != null ? tone.apply(row) : sign.isEmpty() ? Tone.PLAIN : Tone.WARNING,
        columns.stream().map(it -> it.cell.apply(row)).toList(),
        columns.stream()
            .<Object>map(it -> (it.value == null ? it.cell : it.value).apply(row))
            .toList());
  }

  /** Returns the table as text for a terminal, with a final line end. */
  public String render(TableStyle style) {
    return new Document().table(this).render(style);
  }

  public List<String> lines(TableStyle style) {
    return new Document().table(this).lines(style);
  }

  /** Returns the names of the least needed columns that must go for the rest to fit. */
  public List<String> beyond(Room room) {
    List<String> dropped = new ArrayList<>();
    for (String name : leastNeeded) {
      if (heads().contains(name) && !room.fits(without(dropped))) {
        dropped.add(name);
      }
    }
    return dropped;
  }

  Document fitted(Room room) {
    List<String> dropped = beyond(room);
    return new Document().add(new Block.Table(without(dropped))).add(Footnotes.noRoom(dropped));
  }

  /**
   * Returns as few tables as fit, one below the other.
   *
   * @param repeated how many of the first columns each table has
   * @param topics the columns that begin a new table if the whole does not fit
   */
  public Document continued(int repeated, String... topics) {
    return new Document()
        .fitted(room -> split(repeated, room.fits(this) ? List.of() : List.of(topics), room));
  }

  private Document split(int repeated, List<String> topics, Room room) {
    Document tables = new Document();
    List<Column<R>> part = new ArrayList<>(columns.subList(0, repeated));
    for (Column<R> next : columns.subList(repeated, columns.size())) {
      part.add(next);
      int last = part.size() - 1;
      if (last > repeated && (topics.contains(next.name()) || !room.fits(with(part)))) {
        tables.table(with(part.subList(0, last))).space();
        part.subList(repeated, last).clear();
      }
    }
    return tables.table(with(part));
  }
}
