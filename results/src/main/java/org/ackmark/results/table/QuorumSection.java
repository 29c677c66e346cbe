package org.ackmark.results.table;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ackmark.results.Point;
import org.ackmark.results.Quantities;
import org.ackmark.results.Replication;
import org.ackmark.results.Status;
import org.ackmark.results.Zoning;
import org.ackmark.results.crash.ReplicaLoss;
import org.ackmark.results.crash.ReplicaLosses;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.summary.Work;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Footnotes;
import org.ackmark.results.text.Grid;
import org.ackmark.results.text.Phrases;
import org.ackmark.results.text.TableStyle;

/**
 * Renders the result table of one replicated workload, with a row per N/R/W quorum setting and
 * columns for each durability level.
 */
final class QuorumSection {
  private static final int MARK_WIDTH = 2;
  private static final String GETS_PER_SECOND = "getsPerSecond";
  private static final String REQUESTS_PER_OPERATION = "requestsPerOperation";

  private static final Comparator<Row> ORDER =
      Comparator.comparing(Row::protocol)
          .thenComparing(Row::variant)
          .thenComparing(Row::arm)
          .thenComparing(Row::load)
          .thenComparingInt(Row::replicas)
          .thenComparingInt(Row::writeQuorum)
          .thenComparingInt(Row::readQuorum)
          .thenComparing(Row::without)
          .thenComparing(Row::leader);

  private final List<Summary> summaries;
  private final ReplicaLosses losses;
  private final TableStyle style;
  private final Footnotes footnotes;
  private final Map<Row, Map<String, Summary>> rows = new LinkedHashMap<>();
  private final String title;
  private final boolean brief;

  QuorumSection(
      Work work,
      List<Summary> summaries,
      ReplicaLosses losses,
      TableStyle style,
      Footnotes footnotes,
      boolean brief) {
    this.brief = brief;
    this.summaries = summaries;
    this.losses = losses;
    this.style = style;
    this.footnotes = footnotes;
    summaries.stream()
        .sorted(Comparator.comparing(Row::of, ORDER))
        .forEach(s -> rows.computeIfAbsent(Row.of(s), _ -> new LinkedHashMap<>()).put(level(s), s));
    this.title =
        Phrases.joined(
            style.dot(),
            work.titled(style.dot()),
            shared(row -> "protocol " + row.protocol()),
            shared(Row::variant),
            shared(Row::arm),
            shared(Row::load),
            Section.medians(summaries));
  }

  /** The key of a row; {@code arm} is empty in a run without arms. */
  private record Row(
      String protocol,
      int replicas,
      int readQuorum,
      int writeQuorum,
      String variant,
      String load,
      String arm,
      String leader,
      String without) {
    static Row of(Summary summary) {
      Replication replication = replication(summary);
      return new Row(
          Replication.protocolOf(Zoning.anywhere(summary.point())),
          replication.replicas(),
          replication.readQuorum(),
          replication.writeQuorum(),
          summary.point().variant(),
          summary.point().writersLabel(),
          summary.arm() == null ? "" : summary.arm(),
          Zoning.of(summary.point()).map(Zoning::leader).orElse(""),
          Zoning.of(summary.point()).map(Zoning::down).orElse(""));
    }
  }

  private static Replication replication(Summary summary) {
    return Replication.of(summary.point()).orElseThrow();
  }

  private static String level(Summary summary) {
    return replication(summary).level();
  }

  /** Returns the value that all rows share; empty if they differ. */
  private String shared(Function<Row, String> part) {
    List<String> all = rows.keySet().stream().map(part).distinct().toList();
    return all.size() == 1 ? all.getFirst() : "";
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    style.wrapped(title, 2).forEach(line -> lines.add(style.strong(line)));
    String between = null;
    for (Part part : parts()) {
      if (between != null) {
        lines.add(between);
      }
      between = "";
      part.grid.head().stream()
          .filter(line -> !line.isEmpty())
          .forEach(line -> lines.add(style.strong("  " + line)));
      addBody(lines, part);
    }
    List<String> levels = Replication.LEVELS.stream().filter(this::measured).toList();
    lines.addAll(
        QuorumUsage.table(
            QuorumUsage.of(summaries),
            keys(),
            levels,
            (row, level) -> rows.get(row).get(level),
            style));
    HostTable.mostDemandingFirst(summaries).stream()
        .limit(brief ? 1 : summaries.size())
        .forEach(
            row -> lines.addAll(HostTable.lines(setting(row), row.hosts(), row.limit(), style)));
    lines.addAll(TableNotes.below(summaries, style, brief));
    return lines;
  }

  private String setting(Summary row) {
    return Phrases.joined(
        ", ",
        replication(row).label(),
        shared(Row::variant).isEmpty() ? row.point().variant() : "",
        shared(Row::load).isEmpty() ? "writers " + row.point().writersLabel() : "",
        row.arm());
  }

  private record Part(List<String> levels, Grid grid) {}

  /** Splits the levels into as few tables as fit the line width. */
  private List<Part> parts() {
    List<String> levels = Replication.LEVELS.stream().filter(this::measured).toList();
    if (oneLevelEach()) {
      return List.of(part(levels));
    }
    List<Part> parts = new ArrayList<>();
    for (String level : levels) {
      Part before = parts.isEmpty() ? null : parts.getLast();
      Part wider = before == null ? null : part(with(before.levels, level));
      if (wider != null && wider.grid.fits()) {
        parts.set(parts.size() - 1, wider);
      } else {
        parts.add(part(List.of(level)));
      }
    }
    return parts;
  }

  private boolean oneLevelEach() {
    return rows.values().stream().allMatch(cells -> cells.size() == 1);
  }

  private static List<String> with(List<String> levels, String one) {
    return Stream.concat(levels.stream(), Stream.of(one)).toList();
  }

  private Part part(List<String> levels) {
    return new Part(levels, columns(levels).grid(MARK_WIDTH, style));
  }

  /** Adds the rows, with a rule wherever the number of replicas changes. */
  private void addBody(List<String> lines, Part part) {
    List<String> body = part.grid.body();
    int replicas = 0;
    int number = 0;
    for (var row : rows.entrySet()) {
      String cells = body.get(number++);
      List<Summary> shown = part.levels.stream().map(row.getValue()::get).toList();
      if (shown.stream().allMatch(Objects::isNull)) {
        continue;
      }
      if (row.getKey().replicas() != replicas) {
        replicas = row.getKey().replicas();
        lines.add(style.faint("  " + style.rule(part.grid.length())));
      }
      Status worst = Summary.worstMarkOf(shown.stream().filter(Objects::nonNull).toList());
      String line = worst.sign() + " " + cells;
      lines.add(worst == Status.OK ? line : style.warning(line));
    }
  }

  private Columns<Row> keys() {
    Columns<Row> columns = Columns.of(List.copyOf(rows.keySet()));
    addUnlessShared(columns, "protocol", Row::protocol);
    addUnlessShared(columns, "variant", Row::variant);
    addUnlessShared(columns, "arm", Row::arm);
    addUnlessShared(columns, "writers", Row::load);
    addUnlessShared(columns, "leader", Row::leader);
    addUnlessShared(columns, "without", Row::without);
    return columns
        .number("N", row -> Integer.toString(row.replicas()))
        .number("R", row -> Integer.toString(row.readQuorum()))
        .number("W", row -> Integer.toString(row.writeQuorum()));
  }

  private Columns<Row> columns(List<String> levels) {
    Columns<Row> columns =
        keys().number("down", row -> Integer.toString(row.replicas() - row.writeQuorum()));
    if (oneLevelEach()) {
      addOnlyLevel(columns, levels);
      return columns;
    }
    for (String level : levels) {
      addLevel(columns, level, row -> rows.get(row).get(level));
      if (shared(Row::protocol).isEmpty()) {
        addSyncs(columns, row -> rows.get(row).get(level));
      }
    }
    return columns;
  }

  /** Adds one set of columns for rows that have one level each, which leaves room for syncs. */
  private void addOnlyLevel(Columns<Row> columns, List<String> levels) {
    if (levels.size() > 1) {
      columns.text("level", row -> level(only(row)));
    }
    addLevel(columns, levels.size() == 1 ? levels.getFirst() : "", this::only);
    if (summaries.stream().allMatch(s -> Zoning.of(s.point()).isEmpty())) { // zones take the room
      addSyncs(columns, this::only);
    }
    if (summaries.stream().anyMatch(QuorumLegend::hedged)) {
      columns.number(
          "requests/op",
          cell(this::only, s -> s.metrics().get(REQUESTS_PER_OPERATION), Quantities::ratio));
    }
  }

  private void addSyncs(Columns<Row> columns, Function<Row, Summary> measured) {
    if (summaries.stream().anyMatch(s -> s.cost().syncsPerCommit() != null)) {
      columns.number("syncs/op", cell(measured, s -> s.cost().syncsPerCommit(), Quantities::ratio));
    }
  }

  private Summary only(Row row) {
    return rows.get(row).values().iterator().next();
  }

  private boolean measured(String level) {
    return rows.values().stream().anyMatch(cells -> cells.containsKey(level));
  }

  private void addUnlessShared(Columns<Row> columns, String head, Function<Row, String> cell) {
    if (rows.keySet().stream().map(cell).distinct().count() > 1) {
      columns.text(head, cell);
    }
  }

  private void addLevel(Columns<Row> columns, String level, Function<Row, Summary> measured) {
    String above = level;
    if (summaries.stream().anyMatch(s -> s.cost().commitsPerSecond() != null)) {
      columns.number(
          above, "commits/s", cell(measured, s -> s.cost().commitsPerSecond(), Quantities::rate));
      above = "";
    }
    if (summaries.stream().anyMatch(s -> s.metrics().containsKey(GETS_PER_SECOND))) {
      columns.number(
          above, "gets/s", cell(measured, s -> s.metrics().get(GETS_PER_SECOND), Quantities::rate));
    }
    columns.number("p50", cell(measured, s -> s.latency().p50Ns(), Quantities::time));
    if (rows.keySet().stream().map(measured).anyMatch(s -> s != null && predictedNs(s) != null)) {
      Function<Row, String> predicted = cell(measured, this::predictedNs, Quantities::time);
      columns.number(
          "predicted",
          row -> {
            Summary summary = measured.apply(row);
            return summary != null && summary.measured() && predictedNs(summary) == null
                ? footnotes.notAvailable(whyNotPredicted(row))
                : predicted.apply(row);
          });
    }
    columns.number("p99", cell(measured, s -> s.latency().p99Ns(), Quantities::time));
    if (summaries.stream().anyMatch(s -> losses.ofAll(s.point()).isPresent())) {
      columns
          .number("lost: one", lost(measured, losses::ofOne))
          .number("all", lost(measured, losses::ofAll));
    }
  }

  private static Function<Row, String> lost(
      Function<Row, Summary> measured, Function<Point, Optional<ReplicaLoss>> loss) {
    return row ->
        Optional.ofNullable(measured.apply(row))
            .flatMap(summary -> loss.apply(summary.point()))
            .map(found -> Quantities.number(found.lostRecords().max()))
            .orElse("");
  }

  private static String whyNotPredicted(Row row) {
    return row.writeQuorum() == 1
        ? "not predicted: the leader acknowledges alone, without a round trip"
        : "not predicted: no node was measured alone";
  }

  /** Returns null if there is no prediction; earlier versions stored 0 for some of those. */
  private Double predictedNs(Summary summary) {
    Double ns = summary.metrics().get(QuorumLegend.PREDICTED_P50_NS);
    return ns == null || ns == 0 ? null : ns;
  }

  /** Returns a cell that is empty if the point was not measured. */
  private Function<Row, String> cell(
      Function<Row, Summary> measured,
      Function<Summary, Number> field,
      Function<Number, String> words) {
    return row -> {
      Summary summary = measured.apply(row);
      if (summary == null) {
        return "";
      }
      Number value = field.apply(summary);
      return value == null
          ? footnotes.notAvailable("not measured, or too few samples")
          : words.apply(value);
    };
  }
}
