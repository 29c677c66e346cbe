package org.ackmark.bench.tune;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.ackmark.bench.objective.ReplicaTerms;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.replicas.spec.Layout;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Slo;
import org.ackmark.results.model.Zoning;

/**
 * Shows how the recommended configuration of a replicated log performs when the leader is in a
 * different availability zone, or when a zone is down. While searching, the tuner tests only the
 * leader location and outage, if any, to which the user's objective applies. Afterwards, this class
 * runs one load test for each other leader location or outage. Not thread-safe.
 */
record ZoneLoads(Requirement requirement, SettingTrials trials) {

  /** Returns the sentences on the leader's place and on a lost zone; none without zones. */
  List<String> notes(Finalist best) throws IOException, InterruptedException {
    Optional<ReplicaTerms> zoned = requirement.replicas().filter(on -> on.zones().isPresent());
    if (zoned.isEmpty()) {
      return List.of();
    }
    ReplicaTerms terms = zoned.get();
    Replication verified = best.candidate().log().replication().orElseThrow();
    int w = terms.writes();
    Zoning home = terms.layouts().getFirst().zoning(w);
    List<String> notes = new ArrayList<>();
    notes.add(
        home.emulated() && terms.zones().orElseThrow().leader().isEmpty()
            ? "Place the leader in %s: no other zone can reach a write quorum of replicas faster."
                .formatted(home.places())
            : "The leader ran in %s.%s"
                .formatted(home.leader(), home.emulated() ? "" : " " + Zoning.ONE_PLACE));
    if (verified.zoning().orElseThrow().down() != null) {
      notes.add(
          "The setting was tested during the worst single-zone outage: %s."
              .formatted(verified.zoning().orElseThrow().words()));
    }
    for (Layout layout : terms.otherLayouts()) {
      Candidate there =
          new Candidate(best.candidate().log().on(Optional.of(verified.in(layout))), false);
      LoadTestResult load = trials.load(there, best.ratePerSecond(), SettingTrials.Stage.SEARCH);
      notes.add("With the %s: %s.".formatted(layout.zoning(w).words(), times(load)));
    }
    notes.add(home.stop(terms.n(), w).map(stop -> "While one zone is down, " + stop).orElse(""));
    notes.add(home.risk(w).orElse(Zoning.NEW_LEADER));
    notes.removeIf(String::isEmpty);
    return List.copyOf(notes);
  }

  private String times(LoadTestResult load) {
    if (load.failed()) {
      return load.wasStopped()
          ? "not measured (" + load.problem() + ")"
          : "the load test failed (" + load.problem() + "), which misses the objective";
    }
    boolean beyond = requirement.terms().anyMatch(load::misses);
    Set<Slo.Statistic> quoted = EnumSet.of(Slo.Statistic.P50, Slo.Statistic.P99);
    quoted.addAll(requirement.bounds().statistics());
    return "%s in one short load test%s"
        .formatted(
            quoted.stream()
                .map(each -> each.label() + " " + Quantities.time(load.ns(each)))
                .collect(Collectors.joining(", ")),
            !load.held() ? ", " + load.problem() : beyond ? ", which misses the objective" : "");
  }
}
