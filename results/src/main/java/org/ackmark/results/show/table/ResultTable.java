package org.ackmark.results.show.table;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.judge.summary.DiskSpread;
import org.ackmark.results.judge.summary.Work;
import org.ackmark.results.judge.sweep.Sweep;
import org.ackmark.results.judge.tradeoff.LossEvidence;
import org.ackmark.results.judge.tradeoff.PooledTails;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Replication;
import org.ackmark.results.text.Document;
import org.ackmark.results.text.Footnotes;
import org.ackmark.results.text.TableStyle;
import org.ackmark.results.text.Tone;

/**
 * Describes the results of a run: one table for each work, in which each log has its price as a
 * ratio and what it can lose. Rows without valid results are listed below it, with the reason.
 * Immutable.
 *
 * @param sweep if present, one table along its axis replaces those whose rows it has
 * @param isBrief whether further metrics, bottlenecks and the legend are left out
 */
public record ResultTable(List<Tradeoffs> tradeoffs, Optional<Sweep> sweep, boolean isBrief) {
  private static final int TERM_WIDTH = 13;

  public ResultTable(List<Tradeoffs> tradeoffs, boolean isBrief) {
    this(tradeoffs, Optional.empty(), isBrief);
  }

  /** Returns the whole table of observations that have no crash tests and no histograms. */
  public static ResultTable of(List<Observation> observations) {
    return new ResultTable(Tradeoffs.of(observations, LossEvidence.NONE, PooledTails.NONE), false);
  }

  /** Returns the table as text, with a final line end. */
  public String render(TableStyle style) {
    return document().render(style);
  }

  public Document document() {
    if (tradeoffs.isEmpty()) {
      return new Document().paragraph("No observations.");
    }
    Document text =
        sections(work -> work.without(Replication.PLACEMENT))
            .map(section -> new Document().fitted(section::document))
            .reduce(Document::apart)
            .orElseThrow();
    if (!isBrief) {
      List<Tradeoff> rows = tradeoffs.stream().flatMap(it -> it.rows().stream()).toList();
      DiskSpread.of(rows.stream().flatMap(row -> row.observations().stream()).toList())
          .ifPresent(spread -> text.space().paragraph(spread.sentence()));
      text.space();
      legend(rows).forEach((term, meaning) -> text.define(Tone.FAINT, term, TERM_WIDTH, meaning));
    }
    return text;
  }

  /** Returns what a brief table can't say itself, to follow the advice; empty for any other. */
  public Document key() {
    if (!isBrief || tradeoffs.isEmpty()) {
      return new Document();
    }
    List<Tradeoff> rows =
        sections(work -> work).flatMap(it -> it.rowsWithFailures().stream()).toList();
    return new Document(2)
        .faint(Phrases.joined(" ", TableKey.failureEffects(rows), "The report has a legend."));
  }

  /** Returns only the tables, for a run that is still measuring. */
  public Document provisional() {
    Document text = new Document();
    sections(work -> work.without(Replication.PLACEMENT))
        .forEach(section -> text.fitted(section::provisional));
    return text;
  }

  /** Returns all columns, without the hosts and notes for which a page has other sections. */
  public Document figures() {
    Document text = new Document();
    sections(work -> work).forEach(section -> text.add(section.figures()));
    return text;
  }

  private Stream<Section> sections(UnaryOperator<Work> titled) {
    List<Tradeoffs> others =
        tradeoffs.stream().filter(it -> sweep.isEmpty() || !Sweep.takes(it)).toList();
    return Stream.concat(
        sweep
            .map(SweepLayout::new)
            .map(it -> new Section(it.title(), it.rows(), it, isBrief))
            .stream(),
        Groups.by(others, Tradeoffs::work).values().stream()
            .map(loads -> section(titled.apply(loads.getFirst().work()), loads)));
  }

  private Section section(Work work, List<Tradeoffs> loads) {
    List<Tradeoff> rows = loads.stream().flatMap(load -> load.rows().stream()).toList();
    String title =
        Phrases.joined(
            " · ",
            work.titled(" · "),
            loads.size() == 1 ? loads.getFirst().load().loadWords() : "");
    return new Section(title, rows, new LoadLayout(rows), isBrief);
  }

  /** Returns the meaning of each term that a table of these rows shows. */
  public static Map<String, String> legend(List<Tradeoff> rows) {
    TradeoffColumns columns = new TradeoffColumns(rows, new Footnotes());
    Map<String, String> terms = new LinkedHashMap<>();
    terms.put(
        "quorum",
        "W of N: a write is acknowledged when W of N replicas have it. none: the log is"
            + " unreplicated.");
    terms.put(
        "mode",
        "The protocol, and the level at which a replica acknowledges: received (in memory), written"
            + " (to the page cache) or synced. Without a level, that of the unreplicated log.");
    terms.put("ratio", "The rate divided by that of the row with 1×, block by block.");
    terms.put(
        "95% CI",
        "The longer side of the rate's confidence interval. It covers the noise between the blocks"
            + " of this run, not that between days, nor between JVMs that were reused.");
    terms.put(
        LimitNotes.HEAD,
        "The resource that keeps the row from being faster. Two are named if they matter about"
            + " equally.");
    terms.put("1-writer p50", "The median latency of a put with one writer.");
    terms.put(
        "process crash",
        "What is lost if the processes of all replicas are killed at once. A run tests losses on"
            + " simulated disks; ackmark crash uses real file systems.");
    terms.put(
        "power loss",
        "What is lost if all machines lose power at once. A bound is the log's configured limit, in"
            + " time and in commits. An unbounded log can lose any amount.");
    terms.put(
        "machines may fail",
        "How many may stay down or reboot at once while nothing is lost and a leader can start."
            + " Writes wait until you start it.");
    terms.put(
        "guarantee",
        "The worst failure that the log promises to survive. This run has no test of it.");
    terms.keySet().retainAll(columns.main().heads());
    for (MetricColumn metric : columns.metrics()) {
      String missing =
          rows.stream()
              .map(Tradeoff::summary)
              .filter(row -> row.measured() && metric.value(row) == null)
              .map(row -> " n/a: " + metric.whyNot(row) + ".")
              .distinct()
              .collect(Collectors.joining());
      terms.put(metric.name(), metric.metric().heading().meaning() + missing);
    }
    return terms;
  }
}
