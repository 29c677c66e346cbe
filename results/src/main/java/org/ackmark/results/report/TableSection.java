package org.ackmark.results.report;

import java.util.List;
import java.util.Optional;
import org.ackmark.results.Fault;
import org.ackmark.results.Quantities;
import org.ackmark.results.Status;
import org.ackmark.results.answer.StoreRace;
import org.ackmark.results.report.svg.Element;
import org.ackmark.results.report.view.PointResult;
import org.ackmark.results.report.view.RunView;
import org.ackmark.results.report.view.Words;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.summary.WriteAmplification;
import org.ackmark.results.table.MetricColumn;
import org.ackmark.results.table.TradeoffColumns;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Footnotes;
import org.ackmark.results.text.Phrases;
import org.ackmark.results.text.TableStyle;
import org.ackmark.results.tradeoff.Tradeoff;
import org.ackmark.results.tradeoff.Tradeoffs;

/** Renders the terminal's tables, with the further columns for which a page has room. */
final class TableSection {
  private TableSection() {}

  /** Returns the folded section; empty if no run has a table. */
  static Optional<Element> of(List<RunView> runs, List<List<Tradeoffs>> ofEachRun) {
    Element section = Element.of("section").with("id", "tables");
    for (int i = 0; i < runs.size(); i++) {
      List<Tradeoffs> tables =
          ofEachRun.get(i).stream().filter(TableSection::showsCapacity).toList();
      if (runs.size() > 1 && !tables.isEmpty()) {
        section.add(Html.text("h3", runs.get(i).run().id()));
      }
      tables.forEach(table -> section.add(parts(table)));
    }
    return section.empty() ? Optional.empty() : Optional.of(Html.chapter("All figures", section));
  }

  /** Offered rates, faults and the reopening of a store have sections of their own. */
  private static boolean showsCapacity(Tradeoffs table) {
    return !table.work().benchmark().equals(PointResult.OFFERED_LOAD)
        && Fault.of(table.load()).isEmpty()
        && table.rows().stream()
            .noneMatch(row -> row.summary().metrics().containsKey(StoreRace.REOPEN_NS));
  }

  private static List<Element> parts(Tradeoffs table) {
    Footnotes footnotes = new Footnotes();
    TradeoffColumns columns = new TradeoffColumns(table.rows(), footnotes);
    Columns<Tradeoff> main = columns.main();
    if (table.rows().stream().anyMatch(row -> row.status() != Status.OK)) {
      main.text("status", row -> Words.status(row.status()));
    }
    String title = table.work().titled(" · ") + " · " + table.load().loadWords();
    Element first = Html.figures(title, main); // its cells add the footnotes
    Element notes = Html.text("p", "quiet", String.join(" ", footnotes.lines(TableStyle.plain())));
    List<MetricColumn> rest =
        columns.metrics().stream()
            .filter(it -> !main.heads().contains(it.name()) && !it.name().endsWith("/s"))
            .toList();
    Columns<Tradeoff> further =
        columns.details(rest).text("bottleneck", row -> bottleneck(row.summary()));
    return List.of(first, notes, Html.figures("More on the same rows", further));
  }

  private static String bottleneck(Summary row) {
    return Phrases.joined(
        "; ",
        row.limit() == null ? Quantities.NONE : row.limit().words(),
        WriteAmplification.excessive(row).map(found -> "writes " + found.factor()).orElse(""));
  }
}
