package org.ackmark.results.answer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ackmark.results.Observation;
import org.ackmark.results.Point;
import org.ackmark.results.Quantities;
import org.ackmark.results.Replication;
import org.ackmark.results.Zoning;
import org.ackmark.results.crash.ReplicaLoss;
import org.ackmark.results.crash.ReplicaLosses;
import org.ackmark.results.summary.Groups;
import org.ackmark.results.text.Phrases;
import org.ackmark.results.verdict.Gap;

/**
 * Recommends an availability zone for the leader of a replicated log, and reports the effect of a
 * zone outage. Pure.
 */
final class ZoneAnswers {
  private static final Comparator<ZonedPoint> NEAREST =
      Comparator.comparing(
              (ZonedPoint each) -> each.zones().roundTripNs(),
              Comparator.nullsLast(Comparator.naturalOrder()))
          .thenComparing(
              each -> each.zones().spareRoundTripNs(),
              Comparator.nullsLast(Comparator.naturalOrder()))
          .thenComparing(each -> each.zones().leader());

  private final List<ZonedPoint> points;
  private final Point point;
  private final Replication quorum;
  private final Zoning zones;
  private final ReplicaLosses losses;

  private ZoneAnswers(List<ZonedPoint> points, ReplicaLosses losses) {
    this.points = points;
    this.point = points.getFirst().summary().point();
    this.quorum = Replication.of(point).orElseThrow();
    this.zones = points.getFirst().zones();
    this.losses = losses;
  }

  /** Returns the answers for each log that was measured in zones; none for other runs. */
  static List<Answer> of(List<Observation> observations, ReplicaLosses losses, AnswerJudge judge) {
    List<Observation> zoned =
        observations.stream()
            .filter(each -> each.arm() == null && Zoning.of(each.point()).isPresent())
            .toList();
    List<ZonedPoint> points =
        Groups.by(zoned, Observation::point).values().stream().map(ZonedPoint::of).toList();
    return Groups.by(points, each -> Zoning.anywhere(each.summary().point())).values().stream()
        .sorted(
            Comparator.comparing(
                log -> Replication.of(log.getFirst().summary().point()).orElseThrow().label()))
        .flatMap(log -> new ZoneAnswers(log, losses).answers(judge).stream())
        .toList();
  }

  private List<Answer> answers(AnswerJudge judge) {
    return List.of(leader(judge), outage());
  }

  private Answer leader(AnswerJudge judge) {
    String need =
        "For %s on %s in %s zones, with %s"
            .formatted(
                point.variant(),
                quorum.label(),
                zones.emulated() ? "emulated" : "real",
                Quantities.count(point.writers(), "writer"));
    List<ZonedPoint> places =
        points.stream()
            .filter(each -> each.zones().down() == null && each.measured())
            .sorted(NEAREST)
            .toList();
    if (places.isEmpty()) {
      return new Answer(need, "no leader zone was measured.");
    }
    ZonedPoint nearest = places.getFirst(); // the round trips decide, unless the times are clear
    ZonedPoint best =
        places.stream()
            .filter(each -> each.beats(nearest))
            .min(Comparator.comparingLong(ZonedPoint::p50Ns))
            .orElse(nearest);
    String others =
        places.stream()
            .filter(each -> !each.zones().equals(best.zones()))
            .map(each -> beside(each, best))
            .collect(Collectors.joining(" "));
    String place = "the leader in " + best.zones().places();
    Optional<Gap> untested =
        Gap.unless(
            points.stream()
                .filter(each -> each.zones().down() == null)
                .allMatch(ZonedPoint::measured),
            "a leader zone has no result",
            "repeat the run");
    return zones.emulated()
        ? judge.answer(
            need,
            List.of(new Answer.Pick(place, best.cost())),
            others,
            /* needsSyncs= */ false,
            untested)
        : new Answer(need + " and " + place, best.cost() + ". " + Zoning.ONE_PLACE);
  }

  private static String beside(ZonedPoint other, ZonedPoint best) {
    String doubt =
        best.once() || other.once() ? "measured only once" : "not clearly slower in every block";
    return "In %s: p50 %s, %s times as long%s."
        .formatted(
            other.zones().places(),
            Quantities.time(other.p50Ns()),
            Quantities.times((double) other.p50Ns() / best.p50Ns()),
            best.beats(other) ? "" : "; " + doubt + ", so zones are ranked by round-trip time");
  }

  private Answer outage() {
    String need =
        zones.emulated() ? "While one zone is down (emulated)" : "While one zone is unreachable";
    int w = quorum.writeQuorum();
    String cost = zones.stop(quorum.replicas(), w).orElseGet(this::worstOutage);
    return new Answer(need, Phrases.joined(" ", cost, zones.risk(w).orElse(""), loss().orElse("")));
  }

  private String worstOutage() {
    List<ZonedPoint> outages = points.stream().filter(each -> each.zones().down() != null).toList();
    Optional<ZonedPoint> failed = outages.stream().filter(each -> !each.measured()).findFirst();
    if (failed.isPresent()) {
      return "the measurement without %s failed.".formatted(failed.get().zones().down());
    }
    return outages.stream()
        .max(Comparator.comparingLong(ZonedPoint::p50Ns))
        .map(worst ->
            "at worst %s, with %s down and the leader in %s.%s"
                .formatted(
                    worst.cost(),
                    worst.zones().down(),
                    worst.zones().leader(),
                    quorum.writeQuorum() > zones.fullestReplicas() ? " " + Zoning.NEW_LEADER : ""))
        .orElse("not measured; --failures zone measures it.");
  }

  /** The leader's zone is the worst to lose, so the power cuts hit the first replicas. */
  private Optional<String> loss() {
    List<Integer> failing = IntStream.range(0, zones.fullestReplicas()).boxed().toList();
    List<String> parts = new ArrayList<>();
    losses
        .of(point, failing, ReplicaLoss.Fate.AWAY)
        .ifPresent(row -> parts.add(lost(row) + " if the zone stays down"));
    losses
        .of(point, failing, ReplicaLoss.Fate.BACK)
        .ifPresent(row -> parts.add(lost(row) + " if it restarts"));
    return parts.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "On simulated disks, power cuts of the leader's zone lost "
                + String.join(", and ", parts)
                + ".");
  }

  private static String lost(ReplicaLoss row) {
    return row.lost()
        ? "records in %s of %s".formatted(row.cutsLosing(), Quantities.count(row.cuts(), "cut"))
        : "nothing in "
            + Quantities.count(row.cuts(), "cut")
            + (row.promised() ? "" : " (not guaranteed)");
  }
}
