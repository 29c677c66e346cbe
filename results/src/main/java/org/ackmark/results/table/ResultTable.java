package org.ackmark.results.table;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.ackmark.results.Guarantee;
import org.ackmark.results.Observation;
import org.ackmark.results.Replication;
import org.ackmark.results.ThreadKind;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.CrashRow;
import org.ackmark.results.crash.LossLabels;
import org.ackmark.results.crash.Losses;
import org.ackmark.results.crash.ReplicaLosses;
import org.ackmark.results.summary.DiskSpread;
import org.ackmark.results.summary.Groups;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.summary.Throughput;
import org.ackmark.results.summary.Work;
import org.ackmark.results.text.Footnotes;
import org.ackmark.results.text.TableStyle;
import org.ackmark.results.text.Wrapping;

/**
 * Renders the results of a benchmark run as one table for a terminal. Immutable.
 *
 * <p>Rows are grouped by durability guarantee, strongest first. A stronger guarantee costs
 * performance, so rows in different groups are never ranked against each other. Within a group,
 * rows are ordered by the number of writers and then by speed. A replicated benchmark has one row
 * per quorum setting, with columns for each durability level.
 *
 * <p>Benchmarks that did not produce valid results are listed below the table, with the reason. If
 * a log lost more data than its guarantee allows, its row is struck out, because its speed is then
 * meaningless.
 */
public final class ResultTable {
  private final List<Summary> summaries;
  private final Optional<DiskSpread> disk;
  private final Losses losses;
  private final ReplicaLosses ofReplicas;
  private final boolean brief;

  private ResultTable(
      List<Summary> summaries,
      Optional<DiskSpread> disk,
      Losses losses,
      ReplicaLosses ofReplicas,
      boolean brief) {
    this.summaries = summaries;
    this.disk = disk;
    this.losses = losses;
    this.ofReplicas = ofReplicas;
    this.brief = brief;
  }

  /** Returns the table of the observations, aggregated over their blocks. */
  public static ResultTable of(List<Observation> observations) {
    return of(observations, Losses.unknown());
  }

  /** Returns the table with a column for the logs' known losses. */
  public static ResultTable of(List<Observation> observations, Losses losses) {
    return new ResultTable(
        Summary.of(observations), DiskSpread.of(observations), losses, ReplicaLosses.NONE, false);
  }

  /** Returns this table with columns for what its replicated logs lost. */
  public ResultTable with(ReplicaLosses lost) {
    return new ResultTable(summaries, disk, losses, lost, brief);
  }

  /** Returns this table with a legend of one line, and only the notes that qualify a row. */
  public ResultTable brief() {
    return new ResultTable(summaries, Optional.empty(), losses, ofReplicas, true);
  }

  /** Returns the table as text, with a final line end. */
  public String render(TableStyle style) {
    if (summaries.isEmpty()) {
      return "No observations.\n";
    }
    Footnotes footnotes = new Footnotes();
    List<String> lines = new ArrayList<>();
    Groups.by(summaries, Work::of)
        .forEach((work, rows) -> {
          lines.addAll(section(work, rows, style, footnotes));
          lines.add("");
        });
    disk.ifPresent(spread -> {
      lines.addAll(Wrapping.lines(spread.sentence(), style.width(), 0));
      lines.add("");
    });
    footnotes.lines(style).forEach(line -> lines.add(style.faint(line)));
    if (!ofReplicas.rows().isEmpty()) {
      style.wrapped(QuorumLegend.LOST, 2).forEach(line -> lines.add(style.faint(line)));
    }
    lines.add("");
    List<String> legend =
        brief
            ? Legend.line(summaries, style.width())
            : Legend.lines(summaries, losses, footnotes.withoutRoom(), style.width());
    legend.forEach(line -> lines.add(style.faint(line)));
    return text(lines);
  }

  private List<String> section(
      Work work, List<Summary> rows, TableStyle style, Footnotes footnotes) {
    return Replication.of(rows.getFirst().point()).isPresent()
        ? new QuorumSection(work, rows, ofReplicas, style, footnotes, brief).lines()
        : new Section(work, rows, losses, style, footnotes, brief).lines();
  }

  /** Joins the lines and collapses consecutive blank ones. */
  private static String text(List<String> lines) {
    StringBuilder text = new StringBuilder();
    String before = "";
    for (String line : lines) {
      if (!line.isEmpty() || !before.isEmpty()) {
        text.append(line.stripTrailing()).append('\n');
      }
      before = line;
    }
    return text.toString();
  }

  /** Explains the columns and guarantees of a table to a first-time reader. */
  private static final class Legend {
    private static final int MIN_TERM_WIDTH = 13;

    /** The metric columns that tables of quorums also have. */
    private static final Set<String> OF_QUORUMS =
        Set.of(Throughput.COMMITS, Throughput.GETS, Throughput.SCANS, "p50", "p99");

    private Legend() {}

    static List<String> line(List<Summary> summaries, int width) {
      String reading =
          summaries.stream().allMatch(Legend::replicated)
              ? "Compare down a column, not across."
              : "Compare within a guarantee, not across.";
      return Wrapping.lines(reading + " The report and --verbose explain more.", width, 2);
    }

    /** Explains only the terms that the table shows. */
    static List<String> lines(
        List<Summary> summaries, Losses losses, Set<String> withoutRoom, int width) {
      Map<String, String> terms = new LinkedHashMap<>();
      List<Summary> single = summaries.stream().filter(s -> !replicated(s)).toList();
      guarantees(single).forEach(g -> terms.put(g.label(), g.sentence()));
      List<CrashRow> known =
          single.stream().flatMap(s -> losses.of(s.point().variant()).stream()).toList();
      if (!known.isEmpty()) {
        terms.put("loss", LossLabels.MEANING);
      }
      if (known.stream().anyMatch(row -> row.crashClass() == CrashClass.SIMULATED)) {
        terms.put("simulated", LossLabels.SIMULATED_MEANING);
      }
      if (single.size() < summaries.size()) {
        terms.putAll(QuorumLegend.terms(summaries));
      }
      columns(summaries, single, terms);
      terms.keySet().removeAll(withoutRoom);
      String reading =
          single.isEmpty()
              ? "Each level has its own guarantee; compare down a column, not across:"
              : "Each group of rows has one guarantee; compare within a group, not across:";
      List<String> lines = new ArrayList<>(Wrapping.lines(reading, width, 2));
      int termWidth =
          terms.keySet().stream().mapToInt(String::length).reduce(MIN_TERM_WIDTH, Math::max);
      terms.forEach(
          (term, meaning) -> lines.addAll(Wrapping.definition(term, termWidth, meaning, width)));
      return lines;
    }

    private static boolean replicated(Summary summary) {
      return Replication.of(summary.point()).isPresent();
    }

    private static void columns(
        List<Summary> summaries, List<Summary> single, Map<String, String> terms) {
      List<ThreadKind> kinds = summaries.stream().map(s -> s.point().threadKind()).toList();
      terms.put(
          "writers",
          "The number of concurrent writes in flight: one thread each by default"
              + (kinds.contains(ThreadKind.CALLBACKS) ? ", or callbacks to a single thread." : ".")
              + (kinds.contains(ThreadKind.EVENT_LOOP)
                  ? " An event loop is one thread that takes acknowledgements from a queue."
                  : ""));
      MetricColumn.of(summaries).stream()
          .filter(column -> !single.isEmpty() || OF_QUORUMS.contains(column.name()))
          .forEach(column -> terms.put(column.name(), column.meaning()));
    }

    private static List<Guarantee> guarantees(List<Summary> summaries) {
      return summaries.stream()
          .map(summary -> summary.point().guarantee())
          .distinct()
          .sorted(Comparator.reverseOrder())
          .toList();
    }
  }
}
