package org.ackmark.results.watch;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.ackmark.results.Quantities;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Grid;
import org.ackmark.results.text.TableStyle;
import org.ackmark.results.text.Wrapping;

/**
 * Formats the result of {@code ackmark watch} for the terminal: the tables first, then the {@link
 * Conclusions}.
 */
public final class WatchText {
  private static final int MAX_FAMILIES = 10;
  private static final int MAX_MOMENTS = 4;
  private static final int MAX_ITEMS = 5;
  private static final int INDENT = 2;
  private static final int MIN_NAME_WIDTH = 8;
  private static final char GLUE = '\u00a0';

  private static final Set<FamilyColumn> HABITS =
      EnumSet.range(FamilyColumn.METHOD, FamilyColumn.UNSYNCED);
  private static final Set<FamilyColumn> TIMES =
      EnumSet.range(FamilyColumn.WRITE_P50, FamilyColumn.SYNC_MAX);

  private final WatchResult result;
  private final WatchWords words;
  private final TableStyle style;
  private final List<String> lines = new ArrayList<>();

  private WatchText(WatchResult result, TableStyle style) {
    this.result = result;
    this.words = new WatchWords(result);
    this.style = style;
  }

  /** Returns the text, with a final line end. */
  public static String render(WatchResult result, TableStyle style) {
    return new WatchText(result, style).text();
  }

  private String text() {
    paragraph(words.head() + ".", style::strong);
    words.lostEvents().ifPresent(lost -> paragraph("WARNING: " + lost, style::warning));
    families();
    list("Failed calls", words.failures(), style::warning);
    list("Renames without a sync", words.unsyncedRenames(), style::strong);
    moments();
    list("Not seen", words.unseen(), style::strong);
    lines.add("");
    Conclusions.of(result).forEach(sentence -> paragraph(sentence, style::strong));
    paragraph(words.verdict(), WatchVerdict.of(result).passed() ? style::faint : style::warning);
    return String.join(System.lineSeparator(), lines) + System.lineSeparator();
  }

  private void paragraph(String text, UnaryOperator<String> look) {
    Wrapping.lines(unbroken(text), style.width(), INDENT)
        .forEach(line -> lines.add(look.apply(line.replace(GLUE, ' '))));
  }

  /** Keeps each number on one line with its unit. */
  private String unbroken(String text) {
    return style
        .printable(text)
        .replaceAll("(?<=\\d) (?=([nµum]?s|min|B|[KMG]iB|%)(?!\\w))", "" + GLUE);
  }

  private void families() {
    List<FileFamily> shown = result.families().stream().limit(MAX_FAMILIES).toList();
    if (shown.isEmpty()) {
      return;
    }
    table(shown, HABITS);
    more(result.families().size() - shown.size(), "");
    table(shown, TIMES);
    String legend = words.legend(shown);
    if (!legend.isEmpty()) {
      paragraph(legend, style::faint);
    }
  }

  private void table(List<FileFamily> families, Set<FamilyColumn> columns) {
    // The names get what the figures leave, and lose their middle rather than their end.
    int figures = grid(families, columns, MIN_NAME_WIDTH).length() - MIN_NAME_WIDTH;
    Grid grid = grid(families, columns, Math.max(MIN_NAME_WIDTH, style.width() - figures));
    lines.add("");
    lines.addAll(grid.top(""));
    lines.addAll(grid.body());
  }

  private Grid grid(List<FileFamily> families, Set<FamilyColumn> columns, int nameWidth) {
    Columns<FileFamily> table =
        Columns.of(families)
            .text(
                "files" + " ".repeat(MIN_NAME_WIDTH - "files".length()),
                family -> Names.shown(family.name(), nameWidth, style.ellipsis()));
    for (FamilyColumn column : columns) {
      if (column == FamilyColumn.METHOD) {
        table.text(column.head, family -> column.text(result, family));
      } else {
        table.number(column.above, column.head, family -> column.text(result, family));
      }
    }
    return table.grid(0, style);
  }

  private void moments() {
    List<SlowCall> slowest = result.slowest().stream().limit(MAX_MOMENTS).toList();
    if (slowest.isEmpty()) {
      return;
    }
    lines.add("");
    lines.add(style.strong("Slowest moments"));
    lines.addAll(
        Columns.of(slowest)
            .marked(_ -> "")
            .number("took", words::took)
            .number("at", words::since)
            .text("UTC", words::timeOfDay)
            .sentence("what waited", words::waited)
            .lines(style));
  }

  private void list(String heading, List<String> items, UnaryOperator<String> look) {
    if (items.isEmpty()) {
      return;
    }
    lines.add("");
    lines.add(look.apply(heading));
    items.stream()
        .limit(MAX_ITEMS)
        .forEach(item -> lines.addAll(Wrapping.beside("- ", style.printable(item), style.width())));
    more(items.size() - MAX_ITEMS, "- ");
  }

  private void more(int count, String margin) {
    if (count > 0) {
      lines.add(margin + "and " + Quantities.number(count) + " more, in " + WatchResult.FILE);
    }
  }
}
