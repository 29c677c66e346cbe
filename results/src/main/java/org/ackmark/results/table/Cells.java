package org.ackmark.results.table;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.results.Guarantee;
import org.ackmark.results.Quantities;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.CrashRow;
import org.ackmark.results.crash.LossLabels;
import org.ackmark.results.crash.Losses;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Footnotes;
import org.ackmark.results.text.Grid;
import org.ackmark.results.text.TableStyle;

/** Builds the cells and footnotes of the main benchmark results table. */
final class Cells {
  private static final String GUARANTEE = "guarantee";
  private static final String WRITERS = "writers";

  private static final int MARK_WIDTH = 2;

  private final Losses losses;
  private final TableStyle style;
  private final Footnotes footnotes;
  private final boolean brief;

  Cells(Losses losses, TableStyle style, Footnotes footnotes, boolean brief) {
    this.losses = losses;
    this.style = style;
    this.footnotes = footnotes;
    this.brief = brief;
  }

  /**
   * The laid-out rows.
   *
   * @param firstMetric index of the first metric column
   * @param guarantees whether a column shows each row's guarantee; if not, the rules between rows
   *     must
   */
  record Table(Grid grid, int firstMetric, boolean guarantees) {}

  /** Returns the table with as many columns as fit; no value is truncated. */
  Table table(List<Summary> rows) {
    List<String> leftOut = new ArrayList<>();
    List<String> shown = columns(rows, leftOut).heads();
    Iterator<String> next =
        Stream.concat(Stream.of(GUARANTEE), MetricColumn.leastNeeded().stream())
            .filter(shown::contains)
            .iterator();
    while (next.hasNext() && !withScratchNotes().grid(rows, leftOut).fitsWhole()) {
      leftOut.add(next.next());
    }
    Grid grid = grid(rows, leftOut);
    int firstMetric = columns(rows, leftOut).heads().indexOf(WRITERS) + 1;
    boolean guarantees = !leftOut.remove(GUARANTEE);
    if (!brief) {
      footnotes.leftOut(leftOut);
    }
    return new Table(grid, firstMetric, guarantees);
  }

  private Cells withScratchNotes() {
    return new Cells(losses, style, footnotes.copy(), brief);
  }

  private Grid grid(List<Summary> rows, List<String> leftOut) {
    return columns(rows, leftOut).grid(MARK_WIDTH, style);
  }

  /** Returns the columns, without those in {@code leftOut} and those that would be empty. */
  private Columns<Summary> columns(List<Summary> rows, List<String> leftOut) {
    Columns<Summary> columns = Columns.of(rows).text("variant", Cells::variant);
    if (rows.stream().anyMatch(row -> row.arm() != null)) {
      columns.text("arm", row -> row.arm() == null ? "" : row.arm());
    }
    columns.text(GUARANTEE, row -> row.point().guarantee().label());
    List<CrashRow> known = rows.stream().flatMap(r -> losses.of(variant(r)).stream()).toList();
    if (!known.isEmpty()) {
      boolean allSimulated = known.stream().allMatch(Cells::simulated);
      columns.number(allSimulated ? "simulated" : "", "loss", row -> loss(row, !allSimulated));
    }
    columns.text(WRITERS, row -> row.point().writersLabel());
    boolean narrow = !known.isEmpty() || !leftOut.isEmpty();
    for (MetricColumn column : MetricColumn.of(rows)) {
      boolean whole = column.above().endsWith("-") && !narrow;
      columns.number(
          whole ? "" : column.above(),
          whole ? column.name() : column.head(),
          row -> cell(column, row));
    }
    return columns.without(leftOut);
  }

  private static String variant(Summary summary) {
    return summary.point().variant();
  }

  private static boolean simulated(CrashRow loss) {
    return loss.crashClass() == CrashClass.SIMULATED;
  }

  private String loss(Summary summary, boolean noteSimulated) {
    if (summary.point().guarantee() == Guarantee.NOTHING) {
      return "all";
    }
    if (losses.syncsDropped()) {
      return footnotes.noted(LossLabels.UNBOUNDED, LossLabels.SYNCS_DROPPED);
    }
    return losses
        .of(variant(summary))
        .map(loss ->
            noteSimulated && simulated(loss)
                ? footnotes.noted(
                    LossLabels.lost(loss), "on a simulated disk, not on this file system")
                : LossLabels.lost(loss))
        .orElseGet(() ->
            footnotes.notAvailable(
                "loss was not measured with this code and these settings: run ackmark crash"));
  }

  private String cell(MetricColumn column, Summary row) {
    Number value = column.value().apply(row);
    if (value != null) {
      return column.words().apply(value);
    }
    return brief ? Quantities.NONE : footnotes.notAvailable(column.whyNot().apply(row));
  }
}
