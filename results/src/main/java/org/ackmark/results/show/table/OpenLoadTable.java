package org.ackmark.results.show.table;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.ackmark.results.judge.tradeoff.LoadNames;
import org.ackmark.results.judge.tradeoff.LoadRanking;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Slo.Statistic;
import org.ackmark.results.model.Status;
import org.ackmark.results.stats.PairedRatio;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Document;

/** Renders the response times of several logs under the same open-loop loads, in one table. */
public final class OpenLoadTable {
  private static final int MAX_NAMED = 3;

  private OpenLoadTable() {}

  private record Line(LoadRanking ranking, LoadRanking.Row row) {
    String name() {
      return ranking.names().of(row.point());
    }

    String p99Range() {
      Collection<Double> ns = row.p99NsByBlock().values();
      if (ns.size() < 2) {
        return "-";
      }
      String low = Quantities.time(Collections.min(ns));
      String high = Quantities.time(Collections.max(ns));
      return low.replace(high.substring(high.indexOf(' ')), "") + "-" + high;
    }

    String ratio() {
      return row.equals(ranking.rows().getFirst()) && row.sustained()
          ? "1×"
          : ranking.ratio(row).map(PairedRatio::words).orElse("-");
    }

    String longest() {
      return Quantities.time(
          row.blocks().stream()
              .flatMap(it -> Metric.RESPONSE_MAX_NS.of(it).stream().boxed())
              .max(Double::compare)
              .orElse(null));
    }

    /** The commits of the fastest row may wait for their group, but that is what makes it fast. */
    boolean hasNamedBottleneck() {
      Limit limit = row.summary().limit();
      return limit != null
          && switch (limit.cause()) {
            case NONE, UNKNOWN -> false;
            case QUEUE -> !row.sustained() || !row.equals(ranking.rows().getFirst());
            default -> true;
          };
    }

    /** Returns the reason for its mark, and how many blocks have that mark. */
    String why() {
      List<Observation> marked =
          row.blocks().stream().filter(it -> it.status() == row.summary().mark()).toList();
      return "%s at %s, in %s of %s: %s"
          .formatted(
              name(),
              ranking.rate(),
              marked.size(),
              Quantities.count(row.blocks().size(), "block"),
              marked.getFirst().why());
    }
  }

  /** Returns the table and its notes; empty if no rate was measured. */
  public static Document document(LoadNames names, List<Observation> observations) {
    List<Line> lines =
        LoadRanking.of(names, observations).stream()
            .flatMap(ranking -> ranking.rows().stream().map(row -> new Line(ranking, row)))
            .toList();
    if (lines.isEmpty()) {
      return new Document();
    }
    LoadTable all = new LoadTable(blocks(lines));
    int blocks = lines.stream().mapToInt(it -> it.row.blocks().size()).max().orElseThrow();
    boolean compared = lines.stream().anyMatch(it -> it.ranking.rows().size() > 1);
    Document text =
        new Document()
            .space()
            .heading("Response times under an open-loop load, " + Quantities.count(blocks, "block"))
            .add(all.workload())
            .table(columns(names, lines, compared));
    if (compared) {
      text.faint(
          "ratio: p99 relative to the first row of its group, compared block by block."
              + (lines.stream().anyMatch(it -> it.ratio().equals("-"))
                  ? " It needs a sustained rate, and three undisturbed blocks of both rows."
                  : ""));
    }
    text.space();
    Collection<List<Line>> logs = Groups.by(lines, it -> it.row.point().withoutRate()).values();
    var promises = Groups.by(logs, it -> new LoadTable(blocks(it)).promise(), List::getFirst);
    promises.forEach((promise, own) ->
        text.beside("  ", (promises.size() == 1 ? "each log" : named(own) + ":") + " " + promise));
    text.add(all.setup());
    for (Line line : lines) {
      line.row.blocks().stream()
          .flatMap(it -> LoadTable.oddities(it).stream())
          .findFirst()
          .ifPresent(it ->
              text.beside("  ", "%s at %s: %s".formatted(line.name(), line.ranking.rate(), it)));
    }
    Groups.by(lines, it -> it.row.summary().mark())
        .forEach((mark, own) -> {
          if (mark == Status.FAILED) { // each has its own reason, which may name a file
            own.forEach(it -> text.beside(mark.sign() + " ", it.why()));
          } else if (mark != Status.OK) {
            text.beside(
                mark.sign() + " ", (own.size() > 1 ? "for example, " : "") + own.getFirst().why());
          }
        });
    text.add(leftOut(lines));
    List<Line> highest = Groups.by(lines, it -> it.ranking.rate()).lastEntry().getValue();
    highest.forEach(it -> text.add(new LoadTable(it.row.blocks()).hosts(it.name() + " at ")));
    return text.add(bottlenecks(highest));
  }

  /** Names the disturbed blocks of rows that have better ones, and so no mark. */
  private static Document leftOut(List<Line> lines) {
    List<Observation> disturbed =
        blocks(lines.stream().filter(it -> it.row.summary().mark() == Status.OK).toList()).stream()
            .filter(it -> it.status() == Status.DISTURBED)
            .toList();
    return disturbed.isEmpty()
        ? new Document()
        : new Document()
            .beside(
                "  ",
                "disturbed, and left out of the percentiles: %s of %s measurements; in %s, %s"
                    .formatted(
                        disturbed.size(),
                        blocks(lines).size(),
                        disturbed.size() == 1 ? "it" : "one",
                        disturbed.getFirst().why()));
  }

  private static List<Observation> blocks(List<Line> lines) {
    return lines.stream().flatMap(it -> it.row.blocks().stream()).toList();
  }

  private static String named(List<Line> lines) {
    return Phrases.first(MAX_NAMED, ", ", lines.stream().map(Line::name).toList());
  }

  private static Columns<Line> columns(LoadNames names, List<Line> lines, boolean compared) {
    Columns<Line> columns =
        Columns.of(lines)
            .marked(it -> it.row.summary().mark().sign())
            .grouped(it -> it.ranking, it -> "at " + it.ranking.rate())
            .text("log", it -> names.log(it.row.point()));
    lines.stream()
        .flatMap(it -> names.settings(it.row.point()).keySet().stream())
        .distinct()
        .forEach(
            key -> columns.text(key, it -> names.settings(it.row.point()).getOrDefault(key, "-")));
    columns
        .number("p50", it -> Quantities.time(it.row.ns(Statistic.P50)))
        .number("p99", it -> Quantities.time(it.row.ns(Statistic.P99)))
        .number("p99 of", "the blocks", Line::p99Range)
        .number("ratio", "(95% CI)", Line::ratio)
        .number("p99.9", it -> Quantities.time(it.row.ns(Statistic.P999)))
        .number("max", Line::longest)
        .number(
            "syncs/", "commit", it -> Quantities.ratio(it.row.summary().cost().syncsPerCommit()))
        .number("CPU/", "commit", it -> Quantities.time(it.row.summary().cost().cpuNsPerCommit()));
    return MetricColumn.addBrief(columns, lines, it -> it.row.summary())
        .without(compared ? List.of() : List.of("ratio (95% CI)"))
        .leastNeeded("CPU/commit", "syncs/commit", "p99.9", "max", "p99 of the blocks", "p50");
  }

  private static Document bottlenecks(List<Line> lines) {
    Function<Line, Limit> limit = it -> it.row.summary().limit();
    List<Line> limited = lines.stream().filter(Line::hasNamedBottleneck).toList();
    Document text = new Document();
    Groups.by(limited, limit.andThen(it -> Phrases.joined(" ", it.words() + ".", it.advice())))
        .forEach((cause, own) ->
            text.paragraph(
                "Bottleneck of %s at %s: %s"
                    .formatted(named(own), own.getFirst().ranking.rate(), cause)));
    return text;
  }
}
