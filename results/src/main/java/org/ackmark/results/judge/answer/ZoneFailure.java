package org.ackmark.results.judge.answer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.ackmark.results.judge.crash.ReplicaLoss;
import org.ackmark.results.judge.crash.ReplicaLosses;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Zoning;

/**
 * Says what the failure of a whole zone does to the data, which no column of a table shows. Pure.
 */
final class ZoneFailure {
  private ZoneFailure() {}

  /** Returns an answer for each outcome among the logs in zones; none for other runs. */
  static List<Answer> of(List<Observation> observations, ReplicaLosses losses) {
    List<Point> points =
        observations.stream()
            .filter(it -> it.arm() == null)
            .map(Observation::point)
            .filter(it -> Zoning.of(it).isPresent())
            .distinct()
            .sorted(Comparator.comparing(Point::variantWithQuorum))
            .toList();
    List<Answer> answers = new ArrayList<>();
    Groups.by(points, point -> outcome(point, losses))
        .forEach((outcome, alike) -> {
          String need =
              Zoning.of(alike.getFirst()).orElseThrow().emulated()
                  ? "While one zone is down (emulated)"
                  : "While one zone is unreachable";
          String logs =
              Phrases.first(
                  Choices.MAX_NAMED,
                  ", ",
                  alike.stream().map(ZoneFailure::name).distinct().toList());
          answers.add(new Answer(need, "for %s, %s".formatted(logs, outcome)));
        });
    return answers;
  }

  private static String name(Point point) {
    Replication on = Replication.of(point).orElseThrow();
    boolean single = Zoning.of(point).orElseThrow().fullestReplicas() == on.replicas();
    return "%s on %s of %s (%s) %s"
        .formatted(
            point.variant(),
            on.writeQuorum(),
            on.replicas(),
            on.level().toLowerCase(Locale.ROOT),
            single ? "in one zone" : "across zones");
  }

  private static String outcome(Point point, ReplicaLosses losses) {
    Replication on = Replication.of(point).orElseThrow();
    Zoning zones = Zoning.of(point).orElseThrow();
    if (zones.fullestReplicas() == on.replicas()) {
      return "writes stop, and no copy exists elsewhere.";
    }
    Optional<String> stop = zones.stop(on.replicas(), on.writeQuorum());
    return Phrases.joined(
        " ",
        stop.orElse("enough replicas remain for writes."),
        zones.risk(on.writeQuorum()).orElse(stop.isPresent() ? "" : Zoning.NEW_LEADER),
        loss(point, zones, losses),
        zones.emulated() ? "" : Zoning.ONE_PLACE);
  }

  /** The leader's zone is the worst to lose, so the power cuts hit the first replicas. */
  private static String loss(Point point, Zoning zones, ReplicaLosses losses) {
    List<Integer> failing = IntStream.range(0, zones.fullestReplicas()).boxed().toList();
    String lost =
        Phrases.joined(
            ", and ",
            losses
                .of(point, failing, ReplicaLoss.Fate.AWAY)
                .map(row -> lost(row) + " if it stays down")
                .orElse(""),
            losses
                .of(point, failing, ReplicaLoss.Fate.BACK)
                .map(row -> lost(row) + " if it restarts")
                .orElse(""));
    return lost.isEmpty() ? "" : "Simulated power cuts of the leader's zone " + lost + ".";
  }

  private static String lost(ReplicaLoss row) {
    return row.lost() ? "lost records" : row.promised() ? "lost nothing" : "can lose records";
  }
}
