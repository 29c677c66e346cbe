package org.ackmark.results.judge.compare;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Status;

/**
 * Tracks which benchmark measurements succeeded, failed or are missing for one of two compared
 * builds. A complete run measures every benchmark once in each round.
 */
final class Coverage {
  private static final List<Status> LACKING = List.of(Status.FAILED, Status.MISSED, Status.SKIPPED);

  private final String side;
  private final Map<Point, List<Observation>> observed;
  private final Map<Point, Integer> present = new HashMap<>();
  private final int whole;

  /**
   * Creates the coverage. A point counts as missing only in the {@code whole} blocks, which ran to
   * their end undisturbed.
   */
  Coverage(
      String side,
      Collection<List<Observation>> blocks,
      Collection<List<Observation>> whole,
      Predicate<Observation> of) {
    this.side = side;
    this.whole = whole.size();
    this.observed =
        Groups.by(blocks.stream().flatMap(List::stream).filter(of).toList(), Observation::point);
    whole.stream()
        .flatMap(block -> block.stream().filter(of).map(Observation::point).distinct())
        .forEach(point -> present.merge(point, 1, Integer::sum));
  }

  Set<Point> points() {
    return observed.keySet();
  }

  /** Returns whether the point was always skipped because the machine does not support it. */
  boolean unsupported(Point point) {
    List<Observation> all = of(point);
    return !all.isEmpty() && count(all, Status.SKIPPED) == all.size();
  }

  /** Describes the failed and missing observations of a point; null if there are none. */
  String lacking(Point point) {
    List<Observation> all = of(point);
    if (all.isEmpty()) {
      return side + " never ran this benchmark";
    }
    List<String> parts = new ArrayList<>();
    for (Status status : LACKING) {
      if (count(all, status) > 0) {
        parts.add(counted(all, status));
      }
    }
    int absent = whole - present.getOrDefault(point, 0);
    // Each benchmark of JMH has its own fork count, and each rate of a load its own block.
    if (absent > 0 && point.jmhMode().isEmpty() && !point.benchmark().equals(Point.LOAD)) {
      parts.add("did not run in %s of %s blocks".formatted(absent, whole));
    }
    return parts.isEmpty() ? null : side + " " + String.join(", ", parts);
  }

  /**
   * Describes the JIT compiler's work if it marks more than half of the observations; else null.
   */
  String cold(Point point) {
    List<Observation> all = of(point);
    return 2 * all.stream().filter(Observation::cold).count() > all.size()
        ? disturbed(point)
        : null;
  }

  /** Describes the disturbance if more than half of the observations were disturbed; else null. */
  String disturbed(Point point) {
    List<Observation> all = of(point);
    return 2 * count(all, Status.DISTURBED) > all.size()
        ? side + " was " + counted(all, Status.DISTURBED)
        : null;
  }

  private List<Observation> of(Point point) {
    return observed.getOrDefault(point, List.of());
  }

  private static int count(List<Observation> all, Status status) {
    return (int) all.stream().filter(o -> o.status() == status).count();
  }

  private static String counted(List<Observation> all, Status status) {
    String why = all.stream().filter(o -> o.status() == status).findFirst().orElseThrow().why();
    String what = status == Status.MISSED ? "missed its rate" : status.label();
    return "%s in %s of %s blocks (%s)".formatted(what, count(all, status), all.size(), why);
  }
}
