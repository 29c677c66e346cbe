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
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.ackmark.bench.objective.ReplicaTerms;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.subject.Sharding;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AlternativeSearchTest {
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
        new Candidates.Facts(200_000, null, 4096)
            .fixing(Change.parse(List.of(fixed)), List.of(new Sharding(1, 0, Set.of()))),
        Optional.empty(),
        List.of());
  }

  private TuningResult tune(String objective, long minutes) throws Exception {
    machine.followerNs = 1_000_000;
    Candidates all = candidates(objective, "1,3,5");
    TimedTrials trials =
        machine.timed(all.space().requirement(), TimeUnit.MINUTES.toNanos(minutes));
    return new AlternativeSearch(all, trials, _ -> Optional.of(Map.of()))
        .tune(it -> told.add(it.best().candidate().alternative() + " " + it.outcome()));
  }

  @Test
  void shouldJudgeEachQuorumAndTakeTheSafestThatPasses() throws Exception {
    TuningResult result = tune("p99<4ms,20k/s", 10);
    assertEquals(List.of("2 of 3 MET", "1 of 1 MET", "3 of 5 NOT_MET"), told);
    assertEquals("2 of 3", result.best().candidate().alternative());
  }

  /** The three quorums have a p99 of 1, 3 and 5 ms. */
  @ParameterizedTest
  @CsvSource({"p99<11ms, 3 of 5", "p99<7200us, 3 of 5", "p99<5700us, 2 of 3", "p99<3400us, 1 of 1"})
  void shouldTakeTheLargestQuorumWhosePlanMeetsTheObjective(String slo, String quorum)
      throws Exception {
    assertEquals(quorum, tune(slo + ",20k/s", 10).best().candidate().alternative());
  }

  @Test
  void shouldRecommendNothingIfEvenTheBestPlanMissesTheObjective() throws Exception {
    TuningResult result = tune("p99<1150us,20k/s", 10);
    assertEquals(Outcome.INCONCLUSIVE, result.outcome());
    assertTrue(result.best().isOnlyPlanTooHigh());
  }

  /** Each machine has its own speed and noise, and is tuned for ever stricter objectives. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void shouldNeverChooseASlowerQuorumForAStricterObjective(long seed) throws Exception {
    SplittableRandom random = new SplittableRandom(seed);
    long aloneNs = random.nextLong(300_000, 3_000_000);
    long followerNs = random.nextLong(aloneNs / 4, 2 * aloneNs);
    double noise = random.nextDouble(0.03);
    List<Integer> replicas = new ArrayList<>();
    for (double ns = 3.0 * (aloneNs + 4 * followerNs);
        ns > 1.15 * BoundVerdict.CLEAR * aloneNs;
        ns /= 1.3) {
      SimulatedTrials same = new SimulatedTrials(seed, noise).log(Variant.GROUP, aloneNs);
      same.followerNs = followerNs;
      Candidates all = candidates("p99<" + (long) ns + "ns,20k/s", "1,3,5");
      TuningResult result = same.tune(all, TimeUnit.MINUTES.toNanos(10), Map.of());
      assertEquals(Outcome.MET, result.outcome());
      replicas.add(result.best().candidate().log().replicas());
    }
    assertEquals(replicas.stream().sorted().toList().reversed(), replicas);
    assertEquals(List.of(5, 1), List.of(replicas.getFirst(), replicas.getLast()));
  }

  /** Every default misses the objective, and so does a delay that applies only now and then. */
  private static double pausingHost(WalOptions options) {
    boolean fewSyncs = options.groupDelayNs() >= 900_000 && options.groupSiblings() == 0;
    return 500_000 + options.groupDelayNs() + (fewSyncs ? 0 : 14e6);
  }

  @Test
  void shouldJudgeAQuorumByItsBestSettingAndTryThatFirstOnTheNext() throws Exception {
    machine.model(AlternativeSearchTest::pausingHost);
    TuningResult result = tune("p99<5ms,10k/s", 5);

    assertEquals(List.of("2 of 3 MET", "1 of 1 MET", "3 of 5 NOT_MET"), told);
    assertEquals(0, result.best().candidate().options().groupSiblings());
    for (int replicas : new int[] {3, 5}) {
      Candidate first =
          machine.searched.stream()
              .filter(it -> it.log().replicas() == replicas)
              .toList()
              .getFirst();
      assertTrue(pausingHost(first.options()) < 5e6, first::title);
    }
  }

  @Test
  void shouldBeginWithTheVariantThatHelpedAnotherQuorum() throws Exception {
    machine.model(options -> pausingHost(options) * (options.variant() == Variant.GROUP ? 3 : 1));
    tune("p99<50ms,10k/s", 30);
    Candidate first =
        machine.searched.stream().filter(it -> it.log().replicas() == 3).toList().getFirst();
    assertTrue(first.options().variant() != Variant.GROUP, first::title);
    assertTrue(first.options().groupDelayNs() > 0, first::title);
  }

  private long searchedOn(int replicas) {
    return machine.searched.stream().filter(it -> it.log().replicas() == replicas).count();
  }

  private boolean triedAnotherVariant() {
    return machine.searched.stream().anyMatch(it -> it.options().variant() != Variant.GROUP);
  }

  @Test
  void shouldRefineOnlyTheQuorumThatItRecommends() throws Exception {
    machine.overheadS(1).model(AlternativeSearchTest::pausingHost);
    tune("p99<50ms,10k/s", 5);
    assertTrue(searchedOn(3) < searchedOn(5), machine.searched::toString);
    assertEquals(5, machine.searched.getLast().log().replicas());

    machine.elapsedNs = 0;
    tune("p99<7500us,10k/s", 5); // five replicas come near it, and may fail the verification
    assertEquals(3, machine.searched.getLast().log().replicas());
  }

  @Test
  void shouldWarmUpAnotherVariantOnReplicasOnlyIfTheObjectiveNeedsIt() {
    long budgetNs = TimeUnit.MINUTES.toNanos(3);
    machine.overheadS(1).tune(candidates("p99<10ms,20k/s", "3"), budgetNs, Map.of());
    assertFalse(triedAnotherVariant());

    machine.elapsedNs = 0;
    machine.tune(candidates("p99<500us,20k/s", "3"), budgetNs, Map.of());
    assertTrue(triedAnotherVariant());
  }

  @Test
  void shouldKeepTheDefaultSiblingsWhereTheyDoAsWell() throws Exception {
    machine.model(options -> pausingHost(SearchKnob.SIBLINGS.with(options, 0)));
    WalOptions best = tune("p99<5ms,10k/s", 10).best().candidate().options();
    assertTrue(best.groupDelayNs() >= 900_000);
    assertEquals(5, best.groupSiblings());
  }

  @Test
  void shouldGiveAVerdictIfNoTimeRemainsForASearch() throws Exception {
    TuningResult result = tune("p99<50ms,20k/s", 2);
    assertEquals(Outcome.MET, result.outcome());
    assertEquals("3 of 5", result.best().candidate().alternative());
  }

  @Test
  void shouldJudgeEachQuorumWithoutAGivenRate() throws Exception {
    assertEquals("2 of 3", tune("p99<4800us", 5).best().candidate().alternative());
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

  private static Candidates onShards(String objective) {
    List<Sharding> shardings =
        List.of(new Sharding(1, 1024, Set.of()), new Sharding(4, 1024, Set.of()));
    return Candidates.of(
        Requirement.parse(objective),
        new Candidates.Facts(200_000, null, 4096).fixing(List.of(), shardings),
        Optional.empty(),
        List.of());
  }

  @Test
  void shouldNotLetTheShardsTogetherLoseMoreThanIsAllowed() {
    Candidates four = List.copyOf(onShards("1k/s,lose 1MiB").byAlternative()).getLast();
    for (Candidate each : four.space().curve(four.likeliest(), SearchKnob.LAG)) {
      assertEquals(256 << 10, each.options().lagBytes());
      assertEquals(1 << 20, each.promisedLoss(four.space().requirement()).bytes());
    }
  }

  @Test
  void shouldTakeNoMoreShardsThanTheObjectiveNeeds() throws Exception {
    Candidates all = onShards("p99<50ms,20k/s");
    TuningResult result =
        new AlternativeSearch(
                all,
                machine.timed(all.space().requirement(), TimeUnit.MINUTES.toNanos(10)),
                _ -> Optional.of(Map.of()))
            .tune(it -> told.add(it.best().candidate().alternative() + " " + it.outcome()));

    assertEquals(List.of("1 shard MET", "4 shards MET"), told);
    assertEquals(1, result.best().candidate().log().shards());
  }
}
