package org.ackmark.results.show.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.judge.summary.WriteAmplification;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.model.FaultPhase;
import org.ackmark.results.model.HostUse;
import org.ackmark.results.model.Mark;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Status;
import org.ackmark.results.model.Terms;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.Footnotes;
import org.ackmark.results.text.Room;

/** One result table with its notes. Not thread-safe. */
final class Section {
  private static final String CRASH = "process crash";

  private final String title;
  private final List<Tradeoff> all;
  private final List<Tradeoff> rows;
  private final RowLayout layout;
  private final TradeoffColumns columns;
  private final Footnotes footnotes = new Footnotes();
  private final boolean brief;

  Section(String title, List<Tradeoff> all, RowLayout layout, boolean brief) {
    this.title = title;
    this.all = all;
    this.rows = all.stream().filter(row -> row.summary().measured()).toList();
    this.layout = layout;
    this.columns = new TradeoffColumns(rows, footnotes, layout);
    this.brief = brief;
  }

  Document document(Room room) {
    Document text = new Document().heading(heading());
    if (!rows.isEmpty()) {
      Columns<Tradeoff> main = narrowed(arranged(columns.main()), room);
      Columns<Tradeoff> shown = withoutBanner(main.without(beyond(main, room)), room);
      text.add(explained(shown)).add(Footnotes.noRoom(lost(main, room)));
      if (!brief && !lacking(shown).isEmpty()) {
        int names = columns.details(List.of()).heads().size();
        text.apart(arranged(columns.details(lacking(shown))).continued(names));
      }
      addHosts(text, shown.heads().contains(LimitNotes.HEAD));
    }
    List<Summary> summaries =
        all.stream()
            .filter(row -> row.healthy() != null || !isPhase(row))
            .flatMap(row -> Stream.of(row.summary(), row.lone()))
            .filter(Objects::nonNull)
            .distinct()
            .toList();
    return text.apart(brief ? TableNotes.brief(summaries) : TableNotes.full(summaries));
  }

  /** Returns the table without its notes; empty if no row has been measured. */
  Document provisional(Room room) {
    if (rows.isEmpty()) {
      return new Document();
    }
    Columns<Tradeoff> main = layout.narrowed(arranged(columns.main()));
    Document text = new Document().heading(title).table(main.without(beyond(main, room)));
    return main.rows().stream().allMatch(row -> row.mark().isEmpty())
        ? text
        : text.faint("A marked row is not reliable so far.");
  }

  /** Returns the rows whose cells say how many machines may fail. */
  List<Tradeoff> rowsWithFailures() {
    return !rows.isEmpty() && columns.main().heads().contains("machines may fail")
        ? rows
        : List.of();
  }

  /** Makes room for the columns that would otherwise be lost, by saying the same in less width. */
  private Columns<Tradeoff> narrowed(Columns<Tradeoff> table, Room room) {
    Columns<Tradeoff> fewer =
        room.fits(table) || !losesNothingInCrash() ? table : table.without(List.of(CRASH));
    return lost(fewer, room).isEmpty() ? fewer : layout.narrowed(fewer);
  }

  /** A single column of losses needs no line of its own for its heading, if there is room. */
  private static Columns<Tradeoff> withoutBanner(Columns<Tradeoff> table, Room room) {
    Columns<Tradeoff> lower = table.renamed("power loss", "lost in", "power loss");
    return table.heads().contains(CRASH) || !room.fits(lower) ? table : lower;
  }

  private List<String> beyond(Columns<Tradeoff> table, Room room) {
    return table.leastNeeded(layout.leastNeeded().toArray(String[]::new)).beyond(room);
  }

  /** Returns the columns without room, except the metrics, which follow with --verbose. */
  private List<String> lost(Columns<Tradeoff> table, Room room) {
    List<String> dropped = new ArrayList<>(beyond(table, room));
    columns.metrics().forEach(metric -> dropped.remove(metric.name()));
    return dropped;
  }

  private boolean losesNothingInCrash() {
    return columns.main().common(CRASH).equals(Optional.of(Terms.NO_LOSS));
  }

  /** The time before a fault has no windows, and so no notes, of its own. */
  private static boolean isPhase(Tradeoff row) {
    return row.observations().stream().anyMatch(FaultPhase.DURING::isIn);
  }

  /** Returns the tables for a page, where status and bottleneck are columns instead of notes. */
  Document figures() {
    TradeoffColumns ofAll = new TradeoffColumns(all, footnotes, layout);
    Columns<Tradeoff> main = arranged(ofAll.main());
    if (all.stream().anyMatch(row -> row.status() != Status.OK)) {
      main.text("status", row -> row.status().label());
    }
    Columns<Tradeoff> further =
        ofAll.details(lacking(main)).text("bottleneck", row -> bottleneck(row.summary()));
    return new Document().heading(heading()).add(explained(main)).table(arranged(further));
  }

  private static String bottleneck(Summary row) {
    return Phrases.joined(
        "; ",
        row.limit() == null ? Quantities.NONE : row.limit().words(),
        WriteAmplification.excessive(row).map(found -> "writes " + found.factor()).orElse(""));
  }

  private String heading() {
    return Phrases.joined(
        " · ", title, rows.isEmpty() ? "no valid block" : TableKey.used(rows, "block"));
  }

  private Columns<Tradeoff> arranged(Columns<Tradeoff> table) {
    table.marked(row ->
        row.loses().broken()
            ? Mark.BROKEN.sign()
            : row.status() != Status.OK
                ? row.status().sign()
                : row.unchecked()
                    ? Status.DISTURBED.sign()
                    : row.fall() != null ? Mark.DROPPED.sign() : Status.OK.sign());
    return layout.grouped(table);
  }

  /** Returns a table with what a reader must know to read the cells rightly. */
  private Document explained(Columns<Tradeoff> table) {
    Document text = new Document(2).table(table);
    if (!brief) {
      TableKey.lines(rows, table.heads(), layout).forEach(text::faint);
      TableKey.limits(rows).ifPresent(text::faint);
    } else if (table.heads().contains("before fault")) { // no row has 1×, so the ratio needs words
      layout.ratioKey().ifPresent(text::faint);
    }
    if (!table.heads().contains(CRASH) && losesNothingInCrash()) {
      text.faint("If only the processes crash, no row loses anything.");
    }
    if (rows.stream().anyMatch(row -> row.loses().broken())) {
      text.faint(Mark.BROKEN.note("struck out: the log loses more than it promises."));
    }
    text.add(footnotes.of(table));
    if (table.heads().contains(LimitNotes.HEAD)) {
      text.add(brief ? LimitNotes.evidence(rows) : LimitNotes.document(rows));
    }
    MachineNotes.of(rows, !brief).forEach(text::faint);
    FaultNotes.of(rows).forEach(text::faint);
    return text;
  }

  /** Returns the metrics that a table lacks. */
  private List<MetricColumn> lacking(Columns<Tradeoff> table) {
    return columns.metrics().stream()
        .filter(it -> !table.heads().contains(it.name()) && !it.name().endsWith("/s"))
        .toList();
  }

  /** A brief table of a store leaves the hosts to the report, unless one of them has a problem. */
  private void addHosts(Document text, boolean inLegend) {
    boolean folded = brief && rows.stream().anyMatch(row -> row.lone() != null);
    HostTable.mostDemandingFirst(rows.stream().map(Tradeoff::summary).toList()).stream()
        .filter(row -> !folded || HostUse.problems(row.hosts()).isPresent())
        .limit(brief ? 1 : rows.size())
        .forEach(row -> {
          String what = TableNotes.name(row) + ", " + row.point().loadWords();
          text.add(HostTable.document(what, row.hosts()));

          if (!inLegend && row.limit() != null && row.limit().host() != null) {
            text.add(new Document(4).paragraph("Bottleneck: " + row.limit().details()));
          }
        });
  }
}
