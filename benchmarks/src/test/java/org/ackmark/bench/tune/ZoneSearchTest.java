package org.ackmark.bench.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.ackmark.bench.objective.CrashKind;
import org.ackmark.bench.objective.ReplicaTerms;
import org.ackmark.bench.objective.ReplicaTerms.Failures;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.objective.SloParser;
import org.ackmark.bench.objective.ZoneTerms;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.replicas.spec.Zones;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.wal.Level;
import org.junit.jupiter.api.Test;

class ZoneSearchTest {
  private static Candidates candidates(Failures failures, CrashKind crash) {
    ReplicaTerms terms =
        ReplicaTerms.parse(
                failures == Failures.ONE ? "3 of 3" : "3", failures, Placement.ONE_PROCESS)
            .in(new ZoneTerms(Zones.read("three-zones"), Optional.empty()));
    Requirement asked =
        new Requirement(
            Optional.of(SloParser.parse("p50<5ms")),
            OptionalLong.of(2_000),
            LossBound.NOTHING,
            crash,
            Optional.of(terms),
            OptionalLong.empty());
    Candidates.Facts facts = new Candidates.Facts(146_000, null, 4096, Optional.empty(), true);
    return Candidates.of(asked, facts, Optional.empty(), List.of());
  }

  private static List<Level> levels(Failures failures, CrashKind crash) {
    return candidates(failures, crash).tried().stream()
        .map(each -> each.log().level())
        .distinct()
        .toList();
  }

  private static TuningResult tune(Candidates candidates, long minutes) {
    long budgetNs = TimeUnit.MINUTES.toNanos(minutes);
    SimulatedTrials trials = new SimulatedTrials(1, 0).model(_ -> 3e6).overheadS(9);
    return trials.tune(candidates, budgetNs, Map.of());
  }

  @Test
  void shouldNotTrustUnsyncedCopiesInAZoneThatComesBack() {
    assertEquals(List.of(Level.SYNCED), levels(Failures.ZONE, CrashKind.POWER));
    assertEquals(List.of(Level.WRITTEN, Level.SYNCED), levels(Failures.ZONE, CrashKind.PROCESS));
    assertEquals(List.of(Level.values()), levels(Failures.ONE, CrashKind.POWER));
  }

  @Test
  void shouldNotKeepAllOfThreeMinutesForTheVerification() {
    TuningResult tuning = tune(candidates(Failures.ZONE, CrashKind.POWER), 3);
    assertEquals(3, tuning.trials().tried().size());
    assertEquals(Outcome.MET, tuning.outcome());
  }

  @Test
  void shouldNotAdviseATimeThatIsTooShortAgain() {
    Candidates seven = candidates(Failures.ONE, CrashKind.POWER);
    String reason = tune(seven, 3).ruledOut().getLast().reason();
    assertTrue(
        reason.matches("not tested within the time limit; .* about --time 1?[0-9]m"), reason);
    long minutes = Long.parseLong(reason.replaceAll("[^0-9]", ""));
    assertEquals(7, seven.tried().size());
    assertTrue(tune(seven, minutes).trials().tried().containsAll(seven.tried()));
  }

  @Test
  void shouldNotGiveUpTheVerdictForTheOtherPlacesOnABusyMachine() {
    SimulatedTrials busy = new SimulatedTrials(1, 0).model(_ -> 3e6).overheadS(16);
    busy.elapsedNs = TimeUnit.SECONDS.toNanos(35);
    Candidates candidates = candidates(Failures.ZONE, CrashKind.POWER);
    TuningResult tuning = busy.tune(candidates, TimeUnit.MINUTES.toNanos(3), Map.of());
    assertEquals(1, tuning.trials().tried().size());
    assertEquals(Outcome.MET, tuning.outcome());
  }
}
