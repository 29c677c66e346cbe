package org.ackmark.results.show.report.chart;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.ackmark.results.judge.summary.Work;
import org.ackmark.results.model.Fault;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Replication;
import org.ackmark.results.show.report.view.PointResult;
import org.ackmark.results.show.report.view.Words;

/** Sorts, groups and labels quorum benchmark results for the report's charts. */
final class Quorums {
  /** The order of the table: by replicas, then by write quorum. */
  static final Comparator<PointResult> ORDER =
      Comparator.comparing(
          Quorums::of,
          Comparator.comparingInt(Replication::replicas)
              .thenComparingInt(Replication::writeQuorum)
              .thenComparingInt(Replication::readQuorum)
              .thenComparingInt(quorum -> Replication.LEVELS.indexOf(quorum.level())));

  private Quorums() {}

  static Replication of(PointResult point) {
    return Replication.of(point.point()).orElseThrow();
  }

  /** Groups the points by work and load, each group under a distinct title. */
  static Map<String, List<PointResult>> groups(List<PointResult> replicated) {
    List<Function<PointResult, String>> parts = new ArrayList<>(work(replicated));
    parts.add(Quorums::place);
    parts.addAll(distinguishing(replicated, List.of(Quorums::protocol)));
    parts.add(point -> point.point().variant());
    parts.addAll(distinguishing(replicated, List.of(point -> point.summary().arm())));
    parts.add(point -> Words.load(point.point()));
    Map<String, List<PointResult>> groups = Groups.by(replicated, point -> joined(parts, point));
    groups.values().forEach(group -> group.sort(ORDER));
    return groups;
  }

  /**
   * Returns a function that names how the points differ apart from quorum and fault, if they do.
   */
  static Function<PointResult, String> apart(List<PointResult> replicated) {
    List<Function<PointResult, String>> parts =
        new ArrayList<>(
            distinguishing(
                replicated,
                List.of(
                    Quorums::place,
                    Quorums::protocol,
                    point -> point.point().variant(),
                    point -> point.summary().arm(),
                    point -> Words.load(point.point()))));
    parts.addAll(work(replicated));
    return point -> joined(parts, point);
  }

  /** Returns the parts in which the points differ. */
  private static List<Function<PointResult, String>> distinguishing(
      List<PointResult> points, List<Function<PointResult, String>> parts) {
    return parts.stream().filter(part -> Groups.by(points, part).size() > 1).toList();
  }

  private static String joined(List<Function<PointResult, String>> parts, PointResult point) {
    return Phrases.joined(
        " · ", parts.stream().map(part -> part.apply(point)).toArray(String[]::new));
  }

  private static List<Function<PointResult, String>> work(List<PointResult> points) {
    return distinguishing(
        points,
        List.of(
            point -> work(point).benchmark(),
            point -> work(point).records(),
            point -> work(point).settings()));
  }

  private static Work work(PointResult point) {
    // The placement and the fault are shown elsewhere.
    return Work.of(point.summary()).without(Replication.PLACEMENT, Fault.PARAMETER);
  }

  private static String protocol(PointResult point) {
    return Replication.protocolOf(point.point());
  }

  private static String place(PointResult point) {
    return of(point).placement().replace('-', ' ');
  }

  /** Returns a prefix such as {@code R1 } if R is not N - W + 1; otherwise an empty string. */
  static String reads(Replication quorum) {
    boolean meeting = quorum.readQuorum() == quorum.replicas() - quorum.writeQuorum() + 1;
    return meeting ? "" : "R" + quorum.readQuorum() + " ";
  }
}
