package org.ackmark.results.table;

import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.ackmark.results.HostUse;
import org.ackmark.results.Quantities;
import org.ackmark.results.Replication;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.summary.Work;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Footnotes;
import org.ackmark.results.text.Grid;
import org.ackmark.results.text.Phrases;
import org.ackmark.results.text.TableStyle;
import org.ackmark.results.tradeoff.RowLoss;
import org.ackmark.results.tradeoff.Tradeoff;
import org.ackmark.results.tradeoff.Tradeoffs;

/** Renders the result table of one work for a terminal, with a part for each load. Single use. */
final class Section {
  private static final int MARK_WIDTH = 2;

  private final List<Tradeoffs> loads;
  private final List<Tradeoff> rows;
  private final TradeoffColumns columns;
  private final Footnotes footnotes = new Footnotes();
  private final TableStyle style;
  private final boolean brief;
  private final List<String> lines = new ArrayList<>();

  Section(List<Tradeoffs> loads, TableStyle style, boolean brief) {
    this.loads = loads;
    this.rows = all().filter(row -> row.summary().measured()).toList();
    this.columns = new TradeoffColumns(rows, footnotes);
    this.style = style;
    this.brief = brief;
  }

  private Stream<Tradeoff> all() {
    return loads.stream().flatMap(load -> load.rows().stream());
  }

  List<String> lines() {
    style.wrapped(title(), 2).forEach(line -> lines.add(style.strong(line)));
    List<Summary> summaries =
        all()
            .flatMap(row -> Stream.of(row.summary(), row.lone()))
            .filter(Objects::nonNull)
            .toList();
    if (!rows.isEmpty()) {
      Columns<Tradeoff> shown = fitted();
      table(shown);
      key().forEach(note -> style.wrapped(note, 2).forEach(line -> lines.add(style.faint(line))));
      footnotes.lines(style).forEach(line -> lines.add(style.faint(line)));
      if (!brief) {
        details(shown.heads());
      }
      hosts();
    }
    lines.addAll(TableNotes.below(summaries, style, brief));
    return lines;
  }

  private String title() {
    Work work = loads.getFirst().work();
    Work placeless =
        new Work(
            work.benchmark(),
            work.recordBytes(),
            work.params().without(List.of(Replication.PLACEMENT)));
    IntSummaryStatistics used =
        rows.stream().mapToInt(row -> row.summary().used()).summaryStatistics();
    String blocks =
        rows.isEmpty()
            ? "no valid block"
            : (used.getMin() < used.getMax() ? used.getMin() + " to " : "")
                + Quantities.count(used.getMax(), "block");
    return Phrases.joined(
        style.dot(),
        placeless.titled(style.dot()),
        loads.size() == 1 ? loads.getFirst().load().loadWords() : "",
        blocks);
  }

  /** Drops columns until no name is truncated. Metrics among them follow with --verbose. */
  private Columns<Tradeoff> fitted() {
    Columns<Tradeoff> shown = columns.main();
    for (String name : columns.leastNeeded()) {
      if (!fits(shown) && shown.heads().contains(name)) {
        shown = shown.without(List.of(name));
        if (columns.metrics().stream().noneMatch(metric -> metric.name().equals(name))) {
          footnotes.leftOut(List.of(name));
        }
      }
    }
    return shown;
  }

  private boolean fits(Columns<Tradeoff> some) {
    return some.grid(MARK_WIDTH, style).fitsWhole();
  }

  private void table(Columns<Tradeoff> shown) {
    Grid grid = shown.grid(MARK_WIDTH, style);
    int losses = grid.head().getFirst().indexOf("process");
    if (losses > 0) {
      lines.add(
          style.strong(
              " ".repeat(MARK_WIDTH + losses) + loads.getFirst().operation() + "s lost in"));
    }
    grid.head().stream()
        .filter(line -> !line.isBlank())
        .forEach(line -> lines.add(style.strong("  " + line)));
    List<String> body = grid.body();
    for (int i = 0; i < rows.size(); i++) {
      Tradeoff row = rows.get(i);
      String load = row.point().loadWords();
      if (loads.size() > 1 && (i == 0 || !load.equals(rows.get(i - 1).point().loadWords()))) {
        lines.add(style.faint("  " + style.rule(load, grid.length())));
      } else if (i == 0 || (loads.size() == 1 && !row.copies().equals(rows.get(i - 1).copies()))) {
        lines.add(style.faint("  " + style.rule(grid.length())));
      }
      String sign = row.loses().broken() ? "x" : row.status().sign();
      lines.add(sign.isBlank() ? "  " + body.get(i) : style.warning(sign + " " + body.get(i)));
    }
  }

  /** Returns what a reader must know to read the cells rightly. */
  private List<String> key() {
    List<String> key = new ArrayList<>();
    rows.stream()
        .map(row -> row.loses().powerLoss())
        .filter(loss ->
            loss.check() == RowLoss.Check.CONFIRMED
                && loss.maxNs() != null
                && loss.maxCommits() != null)
        .findFirst()
        .ifPresent(loss ->
            key.add(
                "%s: at most the last %s, and at most %s."
                    .formatted(
                        loss.label(),
                        Quantities.exactTime(loss.maxNs()),
                        Quantities.count(loss.maxCommits(), loads.getFirst().operation()))));
    if (rows.stream().anyMatch(row -> row.loses().broken())) {
      key.add("x struck out: the log loses more than it promises.");
    }
    key.addAll(MachineNotes.of(rows));
    return key;
  }

  /** Adds the metrics that the table lacks, in as few further tables as fit. */
  private void details(List<String> shown) {
    List<MetricColumn> rest =
        columns.metrics().stream()
            .filter(it -> !shown.contains(it.name()) && !it.name().endsWith("/s"))
            .toList();
    while (!rest.isEmpty()) {
      int count = rest.size();
      while (count > 1 && !fits(columns.details(rest.subList(0, count)))) {
        count--;
      }
      lines.add("");
      table(columns.details(rest.subList(0, count)));
      rest = rest.subList(count, rest.size());
    }
  }

  /** A brief table of a store leaves the hosts to the report, unless one of them has a problem. */
  private void hosts() {
    boolean folded = brief && rows.stream().anyMatch(row -> row.lone() != null);
    HostTable.mostDemandingFirst(rows.stream().map(Tradeoff::summary).toList()).stream()
        .filter(row -> !folded || HostUse.problems(row.hosts()).isPresent())
        .limit(brief ? 1 : rows.size())
        .forEach(row ->
            lines.addAll(
                HostTable.lines(
                    TableNotes.name(row) + ", " + row.point().loadWords(),
                    row.hosts(),
                    row.limit(),
                    style)));
  }
}
