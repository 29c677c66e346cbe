package org.ackmark.results.show.table;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.ackmark.results.judge.summary.Work;
import org.ackmark.results.judge.sweep.Axis;
import org.ackmark.results.judge.sweep.Sweep;
import org.ackmark.results.judge.tradeoff.RowNames;
import org.ackmark.results.judge.tradeoff.Tail;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.model.Fault;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Zoning;
import org.ackmark.results.stats.PairedRatio;
import org.ackmark.results.text.Columns;

/** Groups the rows of a sweep by panel and line, and compares each log with itself. Immutable. */
final class SweepLayout implements RowLayout {
  private final Sweep sweep;
  private final List<Tradeoff> rows = new ArrayList<>();

  /** Equal rows can be on several lines. */
  private final IdentityHashMap<Tradeoff, Place> places = new IdentityHashMap<>();

  private record Place(Sweep.Panel panel, Sweep.Line line, Sweep.Step step) {}

  SweepLayout(Sweep sweep) {
    this.sweep = sweep;
    for (Sweep.Panel panel : sweep.panels()) {
      for (Sweep.Line line : panel.lines()) {
        for (Sweep.Step step : line.steps()) {
          rows.add(step.row());
          places.put(step.row(), new Place(panel, line, step));
        }
      }
    }
  }

  List<Tradeoff> rows() {
    return rows;
  }

  /** Returns what all rows have in common, or at least all replicated ones. */
  String title() {
    List<Tradeoff> replicated =
        rows.stream().filter(row -> Replication.of(row.point()).isPresent()).toList();
    RowNames names = new RowNames(rows.stream().map(Tradeoff::point).toList());
    boolean namesQuorum = sweep.axis().needsReplicas() || replicated.size() < rows.size();
    return Phrases.joined(
        " · ",
        common(rows, row -> row.point().benchmark()),
        common(rows, row -> Work.of(row.summary()).records()),
        common(
            replicated.isEmpty() ? rows : replicated,
            row ->
                Work.of(row.summary()).without(Replication.PLACEMENT, Fault.PARAMETER).settings()),
        common(rows, row -> row.point().loadWords()),
        namesQuorum ? "" : common(replicated, Tradeoff::quorum),
        common(replicated, row -> names.mode(Zoning.anywhere(row.point()))));
  }

  private static String common(List<Tradeoff> some, Function<Tradeoff, String> part) {
    List<String> all = some.stream().map(part).distinct().toList();
    return all.size() == 1 ? all.getFirst() : "";
  }

  @Override
  public Columns<Tradeoff> names(List<Tradeoff> shown) {
    String name = sweep.axisName();
    int space = name.indexOf(' ');
    return Columns.of(shown)
        .text("log", row -> places.get(row).line.name().replace("unreplicated ", ""))
        .text(
            name.substring(0, Math.max(0, space)),
            name.substring(space + 1),
            row -> Objects.requireNonNullElse(places.get(row).step.label(), "-"));
  }

  @Override
  public Columns<Tradeoff> grouped(Columns<Tradeoff> table) {
    return table.grouped(
        row ->
            List.of(
                conditions(row),
                places.get(row).line.steps().size() > 1 ? places.get(row).line.name() : ""),
        row -> opensPart(row) ? conditions(row) : "");
  }

  private boolean opensPart(Tradeoff row) {
    List<Tradeoff> part =
        rows.stream()
            .filter(it -> it.summary().measured() && conditions(it).equals(conditions(row)))
            .toList();
    return part.isEmpty()
        || places.get(part.getFirst()).line.name().equals(places.get(row).line.name())
        || rows.stream()
            .anyMatch(it -> sweep.axis().needsReplicas() && places.get(it).step.value() == null);
  }

  private String conditions(Tradeoff row) {
    Place place = places.get(row);
    boolean apart = (place.step.value() == null || row.isAlone()) && sweep.axis().needsReplicas();
    return apart
        ? place.panel.conditions().replaceFirst("on \\d of \\d.*", "without replicas")
        : place.panel.conditions();
  }

  @Override
  public void addComparisons(Columns<Tradeoff> table) {
    List<String> bases =
        sweep.panels().stream().map(it -> it.lines().getFirst().name()).distinct().toList();
    if (sweep.axis().kind() == Axis.Kind.LOAD
        && bases.size() == 1
        && sweep.panels().stream().anyMatch(it -> it.lines().size() > 1)) {
      table.number("versus", bases.getFirst(), this::versusFirstLine);
    }
    if (sweep.axis().kind() == Axis.Kind.SETTING && !hasShards()) {
      table.number(
          "syncs/s",
          row ->
              Quantities.rate(row.loses().broken() ? null : row.summary().cost().syncsPerSecond()));
    }
  }

  private String versusFirstLine(Tradeoff row) {
    Place place = places.get(row);
    Sweep.Line first = place.panel.lines().getFirst();
    return first.name().equals(place.line.name())
        ? ""
        : first
            .at(place.step.value())
            .flatMap(place.step::ratioTo)
            .map(PairedRatio::times)
            .orElse("-");
  }

  @Override
  public List<String> metrics(Tail tail) {
    return List.of("p50", tail.words(), hasShards() ? "syncs/commit" : "requests/op");
  }

  private boolean hasShards() {
    return rows.stream().anyMatch(row -> row.point().shards() > 1);
  }

  @Override
  public List<String> leastNeeded() {
    String single = "1-writer p50";
    List<String> heads =
        new ArrayList<>(
            List.of(
                "p50",
                "process crash",
                "95% CI",
                "syncs/s",
                "requests/op",
                "p99",
                Tail.CLIENT.words(),
                LimitNotes.HEAD));
    // The distance between zones shows most in the latency of a single writer.
    boolean zoned = rows.stream().anyMatch(row -> Zoning.of(row.point()).isPresent());
    heads.add(heads.indexOf(zoned ? LimitNotes.HEAD : "95% CI"), single);
    return heads;
  }

  @Override
  public Optional<String> ratioKey() {
    return Optional.of(
        sweep.axisName().equals(Fault.PARAMETER)
            ? "ratio: throughput during the fault, relative to that before it."
            : "ratio: throughput relative to the same log's first row"
                + (rows.stream().anyMatch(Tradeoff::hasSustainedRate)
                    ? "."
                    : ", compared block by block."));
  }
}
