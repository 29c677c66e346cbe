package org.ackmark.bench.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.ackmark.bench.objective.ReplicaTerms;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.results.Objective.Outcome;
import org.ackmark.wal.Variant;
import org.junit.jupiter.api.Test;

class QuorumSearchTest {
  private final SimulatedTrials machine =
      new SimulatedTrials(1, 0.02).log(Variant.GROUP, 1_000_000);
  private final List<String> told = new ArrayList<>();

  private static Candidates candidates(String objective, String quorums, String... fixed) {
    Requirement plain = Requirement.parse(objective);
    Requirement asked =
        new Requirement(
            plain.slo(),
            plain.ratePerSecond(),
            plain.maxLoss(),
            plain.crash(),
            Optional.of(
                ReplicaTerms.parse(quorums, ReplicaTerms.Failures.ALL, Placement.ONE_PROCESS)),
            OptionalLong.empty());
    return Candidates.of(
        asked,
        new Candidates.Facts(200_000, null, 4096).fixing(Change.parse(List.of(fixed))),
        Optional.empty(),
        List.of());
  }

  private TuningResult tune(String objective, long minutes) throws Exception {
    machine.followerNs = 1_000_000;
    Candidates all = candidates(objective, "1,3,5");
    TimedTrials trials =
        machine.timed(all.space().requirement(), TimeUnit.MINUTES.toNanos(minutes));
    return new QuorumSearch(all, trials, _ -> Optional.of(Map.of()))
        .tune(it -> {
          assertEquals(
              1, Set.copyOf(machine.loaded).size(), "settings were searched before the verdict");
          told.add(it.candidate().quorum() + " " + it.outcome());
        });
  }

  @Test
  void shouldJudgeEachQuorumAndThenRefineTheSafestThatPasses() throws Exception {
    TuningResult result = tune("p99<4ms,20k/s", 10);
    assertEquals(List.of("1 of 1 MET", "2 of 3 MET", "3 of 5 NOT_MET"), told);
    assertEquals("2 of 3", result.best().candidate().quorum());
    assertTrue(Set.copyOf(machine.loaded).size() > 1, "nothing was refined");
  }

  @Test
  void shouldKeepAVerdictIfNoTimeRemainsForRefining() throws Exception {
    TuningResult result = tune("p99<50ms,20k/s", 2);
    assertEquals(Outcome.MET, result.outcome());
    assertEquals("3 of 5", result.best().candidate().quorum());
  }

  @Test
  void shouldJudgeEachQuorumWithoutAGivenRate() throws Exception {
    assertEquals("2 of 3", tune("p99<4ms", 5).best().candidate().quorum());
    assertEquals(3, told.size());
  }

  private static List<String> unsynced(String loss, String quorum) {
    return candidates("1k/s,lose " + loss, quorum).tried().stream()
        .filter(Candidate::hasUnsyncedReplicas)
        .map(Candidate::title)
        .toList();
  }

  @Test
  void shouldKnowTheLimitsThatTheTableStatesForReplicas() {
    assertEquals(List.of("async on 3/2/2 written"), unsynced("1GiB", "2 of 3"));
    assertEquals(List.of("async (maxLagBytes 1MiB) on 3/2/2 written"), unsynced("1MiB", "2 of 3"));
    assertEquals(List.of("async on 3/1/3 written"), unsynced("1s", "3 of 3"));
    assertEquals(List.of(), unsynced("1s", "2 of 3"), "a replica may lag");
    assertEquals(List.of(), unsynced("nothing", "3 of 3"));
  }

  @Test
  void shouldNotSearchWhatTheUserHasFixed() {
    Candidates fixed = candidates("20k/s", "3", "group.maxDelay=200us");
    assertTrue(fixed.tried().stream().allMatch(it -> it.options().groupDelayNs() == 200_000));
    assertFalse(fixed.space().knobs(fixed.likeliest()).contains(SearchKnob.DELAY));
  }

  @Test
  void shouldNotLetALimitFollowTheIntervalBeyondTheAllowedLoss() {
    assertEquals(
        1 << 20,
        candidates("1k/s,lose 1MiB", "3", "async.interval=100ms").likeliest().options().lagBytes());
  }
}
