package org.ackmark.results.table;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.ackmark.results.Guarantee;
import org.ackmark.results.Status;
import org.ackmark.results.crash.Losses;
import org.ackmark.results.summary.Groups;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.summary.Work;
import org.ackmark.results.text.Footnotes;
import org.ackmark.results.text.Grid;
import org.ackmark.results.text.TableStyle;

/**
 * Renders the result table of one unreplicated workload. Only rows of the same workload are
 * comparable.
 */
final class Section {
  private final String title;
  private final List<Summary> summaries;
  private final Losses losses;
  private final TableStyle style;
  private final Cells cells;
  private final boolean brief;

  Section(
      Work work,
      List<Summary> summaries,
      Losses losses,
      TableStyle style,
      Footnotes footnotes,
      boolean brief) {
    this.summaries = summaries.stream().sorted(order(losses)).toList();
    this.losses = losses;
    this.style = style;
    this.cells = new Cells(losses, style, footnotes, brief);
    this.brief = brief;
    this.title = String.join(style.dot(), work.titled(style.dot()), medians(summaries));
  }

  /** Sorts logs that are struck out below all others of their guarantee. */
  private static Comparator<Summary> order(Losses losses) {
    return Comparator.comparing((Summary s) -> s.point().guarantee(), Comparator.reverseOrder())
        .thenComparing(s -> losses.broken(s.point().variant()).isPresent())
        .thenComparing(Summary.ORDER);
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    style.wrapped(title, 2).forEach(line -> lines.add(style.strong(line)));
    lines.addAll(table());
    lines.addAll(struckOut());
    lines.addAll(TableNotes.below(summaries, style, brief));
    return lines;
  }

  private List<String> struckOut() {
    List<String> lines = new ArrayList<>();
    for (String variant : Groups.by(summaries, s -> s.point().variant()).keySet()) {
      losses
          .broken(variant)
          .map(row ->
              "x %s (%s) struck out: %s on %s: %s"
                  .formatted(
                      variant,
                      row.log().guarantee().label(),
                      row.crashClass().happened(),
                      row.fileSystem(),
                      row.reason()))
          .ifPresent(
              text -> style.wrapped(text, 4).forEach(line -> lines.add(style.warning(line))));
    }
    if (!lines.isEmpty()) {
      lines.addFirst("");
    }
    return lines;
  }

  private List<String> table() {
    List<Summary> measured = summaries.stream().filter(Summary::measured).toList();
    if (measured.isEmpty()) {
      return List.of();
    }
    Cells.Table table = cells.table(measured);
    Grid grid = table.grid();
    List<String> lines = new ArrayList<>();
    grid.head().forEach(line -> lines.add(style.strong("  " + line)));
    List<String> body = grid.body();
    for (int i = 0; i < body.size(); i++) {
      if (i == 0 || guarantee(measured, i) != guarantee(measured, i - 1)) {
        String rule =
            table.guarantees()
                ? style.rule(grid.length())
                : style.rule(guarantee(measured, i).label(), grid.length());
        lines.add(style.faint("  " + rule));
      }
      Summary summary = measured.get(i);
      boolean struck = losses.broken(summary.point().variant()).isPresent();
      lines.add(struck ? struck(table, i) : marked(summary, body.get(i)));
    }
    return lines;
  }

  /** Strikes out a row and hides its values, so that nobody compares them. */
  private String struck(Cells.Table table, int row) {
    return style.warning(
        "x " + table.grid().struck(row, table.firstMetric(), "loses more than it promises"));
  }

  private String marked(Summary summary, String row) {
    String line = summary.mark().sign() + " " + row;
    return summary.mark() == Status.OK ? line : style.warning(line);
  }

  /** Describes the number of blocks behind the values. */
  static String medians(List<Summary> summaries) {
    int blocks = summaries.stream().mapToInt(Summary::used).max().orElse(0);
    return switch (blocks) {
      case 0 -> "no valid block";
      case 1 -> "one block";
      default -> "medians of " + blocks + " blocks";
    };
  }

  private static Guarantee guarantee(List<Summary> rows, int index) {
    return rows.get(index).point().guarantee();
  }
}
