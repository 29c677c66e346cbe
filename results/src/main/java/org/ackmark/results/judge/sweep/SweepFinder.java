package org.ackmark.results.judge.sweep;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.judge.sweep.Axis.Kind;
import org.ackmark.results.judge.sweep.Axis.Value;
import org.ackmark.results.judge.sweep.Sweep.Line;
import org.ackmark.results.judge.sweep.Sweep.Panel;
import org.ackmark.results.judge.sweep.Sweep.Step;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunRequest;

/** Finds what the user of a run varied, and sorts the rows into panels and lines. Immutable. */
final class SweepFinder {

  private final Run run;
  private final RunRequest request;
  private final List<Tradeoff> rows;
  private final LogSettings settings;

  /** Rows that have the same values on some axes. */
  private record Part(List<Value> values, List<Tradeoff> rows) {}

  SweepFinder(Run run, List<Tradeoffs> tables) {
    this.run = run;
    this.request = RunRequest.of(run);
    List<Tradeoff> all =
        tables.stream()
            .filter(Sweep::takes)
            .flatMap(it -> (isListed(Axes.WRITERS) ? it.unfolded() : it.rows()).stream())
            .toList();
    this.rows =
        Groups.by(all, Tradeoff::point).values().stream()
            .map(List::getFirst)
            .sorted(Tradeoffs.ORDER)
            .toList();
    this.settings = new LogSettings(run, rows);
  }

  Optional<Sweep> find() {
    if (!run.claimsFigures()
        || run.profile().path("finalists").asInt(0) > 0
        || rows.stream().anyMatch(SweepFinder::hasOtherQuestion)) {
      return Optional.empty();
    }
    List<Axis> all = Axes.of(rows, settings).stream().filter(this::varies).toList();
    List<Axis> varied =
        all.stream().filter(axis -> all.stream().noneMatch(it -> follows(axis, it))).toList();
    return Stream.concat(
            varied.stream().filter(axis -> isAskedFor(axis, varied)),
            varied.stream().filter(axis -> isPointOfProfile(axis, varied)))
        .filter(axis ->
            !axis.name().equals("getPercent")) // it changes which operations the rate counts
        .map(axis -> along(axis, varied))
        .filter(SweepFinder::isSound)
        .findFirst();
  }

  private static boolean hasOtherQuestion(Tradeoff row) {
    return row.arm() != null
        || row.mixesFault()
        || BackgroundPlace.of(row.point()) != BackgroundPlace.ALONE;
  }

  /** A level that is given by the log is no axis, but anything else in which logs differ is. */
  private boolean varies(Axis axis) {
    if (axis.equals(Axes.FAULT) && rows.stream().anyMatch(row -> row.healthy() != null)) {
      return true;
    }
    return (axis.kind() == Kind.MODE ? byLog(rows).values() : List.of(rows))
        .stream().anyMatch(some -> values(axis, some).size() > 1);
  }

  private boolean isListed(Axis axis) {
    return axis.setBy().stream().anyMatch(request.listed()::contains);
  }

  /** Returns whether an axis changes only as a consequence of another. */
  private boolean follows(Axis axis, Axis leading) {
    List<Tradeoff> affected = rows.stream().filter(row -> axis.of(row).isPresent()).toList();
    boolean mayFollow =
        switch (axis.name()) {
          case "interval" -> leading.name().equals("maxLag") && isListed(leading);
          case "maxLag" -> leading.name().equals("interval");
          case "maxLagBytes" -> leading.name().matches("interval|maxLag");
          case "threads" -> leading.equals(Axes.WRITERS) && !isListed(leading);
          default -> false;
        };
    return mayFollow
        && !isListed(axis)
        && Groups.by(affected, leading::of).values().stream()
            .allMatch(some -> values(axis, some).size() == 1);
  }

  /** Whoever narrows a comparison of logs and quorums to one log asks about the quorums. */
  private boolean isAskedFor(Axis axis, List<Axis> varied) {
    boolean oneLine =
        byLog(rows).size() == 1 && varied.stream().noneMatch(it -> it.kind() == Kind.MODE);
    return (axis.equals(Axes.WRITERS)
            ? isListed(axis)
            : axis.setBy().stream().anyMatch(request::sets))
        || (axis.equals(Axes.QUORUM)
            && oneLine
            && !varied.contains(Axes.FAULT)
            && request.sets(RunRequest.VARIANTS));
  }

  /** The built-in overviews vary the quorum and the load only to compare logs under each. */
  private boolean isPointOfProfile(Axis axis, List<Axis> varied) {
    if (varied.contains(Axes.BENCHMARK)) {
      return false;
    }
    if (axis.equals(Axes.WRITERS)) {
      return Groups.by(rows, row -> row.point().threadKind()).values().stream()
          .anyMatch(some -> values(axis, some).size() > 1);
    }
    boolean ofOverviews =
        axis.kind() == Kind.QUORUM || axis.kind() == Kind.MODE || axis.equals(Axes.THREADS);
    return !ofOverviews || request.ownProfile();
  }

  private Sweep along(Axis axis, List<Axis> varied) {

    List<Axis> others = new ArrayList<>(varied);
    others.remove(axis);
    if (axis
        .needsReplicas()) { // whose cost depends on the quorum, so that each statement must name it
      others.remove(Axes.QUORUM);
      others.add(Axes.QUORUM.onlyOfReplicas());
    }
    Map<Boolean, List<Axis>> isMode =
        others.stream().collect(Collectors.partitioningBy(it -> it.kind() == Kind.MODE));
    List<Panel> panels = new ArrayList<>();
    for (Part part : split(rows, isMode.get(false))) {
      String conditions =
          part.values.stream().map(Value::words).distinct().collect(Collectors.joining(", "));
      panels.add(new Panel(conditions, lines(part.rows, axis, isMode.get(true))));
    }
    return new Sweep(axis, panels);
  }

  private List<Line> lines(List<Tradeoff> ofPanel, Axis axis, List<Axis> modes) {
    List<Line> lines = new ArrayList<>();
    byLog(ofPanel)
        .forEach((log, own) -> {
          Map<Boolean, List<Tradeoff>> applies =
              own.stream().collect(Collectors.partitioningBy(row -> axis.of(row).isPresent()));
          for (Part part : split(applies.get(false), modes)) {
            String name = (axis.needsReplicas() ? "unreplicated " : "") + name(log, part);
            lines.add(
                new Line(
                    name,
                    part.rows.stream()
                        .map(row -> new Step(null, row.withRatio(null).withIsReference(false)))
                        .toList()));
          }
          split(applies.get(true), modes)
              .forEach(part -> lines.add(new Line(name(log, part), steps(part.rows, axis))));
        });
    return lines;
  }

  private static String name(String log, Part part) {
    return Stream.concat(Stream.of(log), part.values.stream().map(Value::label))
        .distinct()
        .collect(Collectors.joining(" "));
  }

  private static List<Step> steps(List<Tradeoff> ofLine, Axis axis) {
    List<Step> steps = new ArrayList<>();
    ofLine.forEach(row -> steps.add(new Step(axis.of(row).orElseThrow(), row)));
    steps.sort(Comparator.comparing(Step::value));
    boolean faults = axis.equals(Axes.FAULT);
    if (faults && !steps.getFirst().value().equals(Axes.HEALTHY)) {
      steps.stream()
          .map(step -> step.row().healthy())
          .filter(Objects::nonNull)
          .findFirst()
          .ifPresent(healthy -> steps.addFirst(new Step(Axes.HEALTHY, healthy)));
    }
    Step first = steps.getFirst();
    steps.replaceAll(step -> {
      boolean isFirst = step.value().equals(first.value());
      Step base =
          faults && step.row().healthy() != null ? new Step(null, step.row().healthy()) : first;
      return new Step(
          step.value(),
          step.row()
              .withIsReference(isFirst && step.hasRate())
              .withRatio(isFirst ? null : step.ratioTo(base).orElse(null)));
    });
    return steps;
  }

  /**
   * Splits rows by their values, in order. A row to which an axis does not apply joins each part.
   */
  private static List<Part> split(List<Tradeoff> all, List<Axis> axes) {
    List<Part> parts = all.isEmpty() ? List.of() : List.of(new Part(List.of(), all));
    for (Axis axis : axes) {
      parts = parts.stream().flatMap(part -> split(part, axis)).toList();
    }
    return parts;
  }

  private static Stream<Part> split(Part part, Axis axis) {
    List<Value> values = values(axis, part.rows);
    return values.isEmpty()
        ? Stream.of(part)
        : values.stream()
            .map(value ->
                new Part(
                    Stream.concat(part.values.stream(), Stream.of(value)).toList(),
                    part.rows.stream()
                        .filter(row -> axis.of(row).orElse(value).equals(value))
                        .toList()));
  }

  private static List<Value> values(Axis axis, List<Tradeoff> some) {
    return some.stream().flatMap(row -> axis.of(row).stream()).distinct().sorted().toList();
  }

  private Map<String, List<Tradeoff>> byLog(List<Tradeoff> some) {
    return Groups.by(some, row -> settings.log(row.point()));
  }

  /** Two rows in one place differ in something that no axis shows, as only their labels can. */
  private static boolean isSound(Sweep sweep) {
    List<Line> curves = sweep.panels().stream().flatMap(panel -> panel.curves().stream()).toList();
    return !curves.isEmpty()
        && curves.stream()
            .allMatch(line ->
                line.steps().stream().map(Step::value).distinct().count() == line.steps().size());
  }
}
