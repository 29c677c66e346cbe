package org.ackmark.bench.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches on models of a noisy machine whose best settings are known. */
class KnobSearchTest {
  private static final long SECOND_NS = 1_000_000_000;
  private static final long BUDGET_NS = 180 * SECOND_NS;
  private static final int SEEDS = 50;
  private static final double TOLERANCE = 1.15;
  private static final Candidates.Facts EXT4 =
      new Candidates.Facts(130_000, null, 4096, Optional.empty(), true);

  /** A host that pauses for 14 ms when it syncs too often, which a long enough delay avoids. */
  private static ToDoubleFunction<WalOptions> pausingHost(double enoughNs) {
    return options -> {
      double delayNs = options.groupDelayNs();
      double paused = 1 / (1 + Math.pow(delayNs / enoughNs, 6));
      double factor = options.variant() == Variant.GROUP_DIRECT ? 1.1 : 1;
      return factor * (900_000 + delayNs + 14e6 * paused);
    };
  }

  /** Trials scatter by 10 %, and one in 12 meets a stall that makes its p99 four times as long. */
  private static SimulatedTrials noisy(int seed, ToDoubleFunction<WalOptions> model) {
    return new SimulatedTrials(seed, 0.1).model(model).stalls(1.0 / 12, 4);
  }

  private static double bestOfAllDelays(ToDoubleFunction<WalOptions> model) {
    return IntStream.range(0, 500)
        .mapToObj(i -> SearchKnob.DELAY.with(WalOptions.of(Variant.GROUP), 20_000L * i))
        .mapToDouble(model)
        .min()
        .orElseThrow();
  }

  private static WalOptions choice(TuningResult result) {
    return result.best().candidate().options();
  }

  @ParameterizedTest
  @ValueSource(ints = {150_000, 400_000, 700_000, 1_500_000})
  @Tag("deep")
  void shouldComeNearTheBestDelayWhereverItLies(int enoughNs) {
    ToDoubleFunction<WalOptions> model = pausingHost(enoughNs);
    double bestNs = bestOfAllDelays(model);
    assertTrue(
        model.applyAsDouble(WalOptions.of(Variant.GROUP)) > 2 * bestNs, "the default is bad");
    int near = 0;
    int met = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      SimulatedTrials machine = noisy(seed, model);
      TuningResult result = machine.tune("p99<10ms,20k/s", EXT4, BUDGET_NS);
      near += model.applyAsDouble(choice(result)) <= TOLERANCE * bestNs ? 1 : 0;
      met += result.outcome() == Outcome.MET ? 1 : 0;
      assertTrue(machine.elapsedNs <= BUDGET_NS - TimeBudget.END_NS, "seed=" + seed);
    }
    assertTrue(near >= 0.85 * SEEDS, "near=" + near);
    assertTrue(met >= 0.9 * SEEDS, "met=" + met);
  }

  @Test
  void shouldNotInventADelayWhereNoneHelps() {
    ToDoubleFunction<WalOptions> model = options -> 400_000 + options.groupDelayNs();
    for (int seed = 0; seed < 10; seed++) {
      SimulatedTrials machine = new SimulatedTrials(seed, 0.03).model(model);
      assertEquals(0, choice(machine.tune("p99<10ms,20k/s", EXT4, BUDGET_NS)).groupDelayNs());
      assertTrue(
          machine.loaded.stream().allMatch(each -> each.groupDelayNs() < 500_000),
          "a delay above the best p99 can't win");
    }
  }

  @Test
  void shouldRepeatATrialThatAStallOfTheMachineHasSpoilt() {
    SimulatedTrials machine = new SimulatedTrials(1, 0).model(o -> 4e5 + o.groupDelayNs());
    machine.stalledTrial = 1;
    TuningResult result = machine.tune("p99<10ms,20k/s", EXT4, BUDGET_NS);
    assertEquals(machine.searched.get(0), machine.searched.get(1));
    assertEquals(WalOptions.of(Variant.GROUP), choice(result));
  }

  @Test
  void shouldFindTheGroupsInFlightOfAnotherVariant() {
    ToDoubleFunction<WalOptions> model =
        options ->
            options.groupDelayNs()
                + (options.variant() == Variant.GROUP_DIRECT
                    ? 6e5 * (1 + 0.7 * Math.abs(Math.log(options.groupsInFlight() / 16.0)))
                    : 1.1e6);
    WalOptions choice =
        choice(new SimulatedTrials(1, 0.05).model(model).tune("20k/s", EXT4, BUDGET_NS));
    assertEquals(Variant.GROUP_DIRECT, choice.variant());
    assertEquals(16, choice.groupsInFlight());
  }

  @Test
  void shouldSearchIntervalAndLagWithinWhatMayBeLost() {
    ToDoubleFunction<WalOptions> model =
        options ->
            options.variant() != Variant.ASYNC
                ? 5e6
                : 2e5 * (1 + Math.abs(Math.log(options.intervalNs() / 1e6)))
                    + 2e13 / options.lagNs();
    SimulatedTrials machine = noisy(2, model);
    WalOptions choice = choice(machine.tune("20k/s,lose 200ms", EXT4, 300 * SECOND_NS));
    WalOptions best = WalOptions.of(Variant.ASYNC).withInterval(1_000_000, 200_000_000, 4 << 20);
    assertTrue(model.applyAsDouble(choice) <= TOLERANCE * model.applyAsDouble(best), "" + choice);
    assertTrue(machine.loaded.stream().allMatch(each -> each.lagNs() <= 200_000_000));
  }

  @Test
  void shouldSearchPreallocationOnlyWhereOverwritingMayCostMore() {
    ToDoubleFunction<WalOptions> model =
        options -> options.preallocation() == Preallocation.APPEND ? 1e6 : 2e6;
    Candidates.Facts btrfs = new Candidates.Facts(130_000, null, 4096);
    SimulatedTrials copying = new SimulatedTrials(3, 0.05).model(model);
    assertEquals(
        Preallocation.APPEND, choice(copying.tune("2k/s", btrfs, BUDGET_NS)).preallocation());
    SimulatedTrials inPlace = new SimulatedTrials(3, 0.05).model(model);
    inPlace.tune("2k/s", EXT4, BUDGET_NS);
    assertTrue(inPlace.loaded.stream().allMatch(o -> o.preallocation() == Preallocation.RECYCLED));
  }

  private static List<WalOptions> loaded(String requirement, ToDoubleFunction<WalOptions> model) {
    SimulatedTrials machine = new SimulatedTrials(4, 0.05).model(model);
    machine.tune(requirement, EXT4, BUDGET_NS);
    return machine.loaded;
  }

  private static boolean has(List<WalOptions> loaded, Variant.Policy policy) {
    return loaded.stream().anyMatch(each -> each.variant().policy() == policy);
  }

  @Test
  void shouldSpendNoTrialOnSyncingEachCommitAboveTheDevicesRate() {
    assertFalse(has(loaded("8k/s", _ -> 1e6), Variant.Policy.PER_COMMIT));
    assertTrue(has(loaded("2k/s", _ -> 1e6), Variant.Policy.PER_COMMIT));
  }

  @Test
  void shouldSpendNoTrialOnDelaysWhereCommitsRarelyOverlap() {
    assertTrue(loaded("500/s", _ -> 1e6).stream().allMatch(each -> each.groupDelayNs() == 0));
    assertTrue(loaded("8k/s", _ -> 1e6).stream().anyMatch(each -> each.groupDelayNs() > 0));
  }

  @Test
  void shouldSpendNoTrialOnSyncingLogsOnceAnotherBeatsTheFloor() {
    assertFalse(has(loaded("8k/s,lose 10ms", _ -> 5e4), Variant.Policy.GROUP));
    assertTrue(has(loaded("8k/s,lose 10ms", _ -> 5e5), Variant.Policy.GROUP));
  }

  @Test
  void shouldNotBreakTheMedianBoundForALowerTail() {
    SimulatedTrials machine =
        new SimulatedTrials(5, 0.02)
            .model(pausingHost(700_000))
            .median(o -> 3e5 + o.groupDelayNs());
    TuningResult result = machine.tune("p50<700us,20k/s", EXT4, BUDGET_NS);
    assertEquals(Outcome.MET, result.outcome());
    assertTrue(choice(result).groupDelayNs() <= 400_000, choice(result)::toString);
  }

  @Test
  void shouldSearchTheDelayWhereNoRateIsGiven() {
    SimulatedTrials machine = new SimulatedTrials(6, 0.05).model(pausingHost(700_000));
    TuningResult result = machine.tune("p99<5ms", EXT4, 300 * SECOND_NS);
    assertEquals(Outcome.MET, result.outcome());
    assertTrue(result.best().finalist().ratePerSecond() > 60_000, result.best()::toString);
  }

  @ParameterizedTest
  @ValueSource(strings = {"p99<10ms,20k/s", "p99<2ms,20k/s", "p99<200ms,500/s", "p99<10ms"})
  @Tag("deep")
  void shouldKeepTheBudgetOnASlowMachine(String requirement) {
    for (int overheadS : new int[] {2, 5, 12, 40}) {
      for (long budgetNs : new long[] {120 * SECOND_NS, BUDGET_NS}) {
        SimulatedTrials machine = noisy(overheadS, pausingHost(400_000)).overheadS(overheadS);
        machine.tune(requirement, EXT4, budgetNs);
        assertTrue(machine.elapsedNs <= budgetNs, "overheadS=" + overheadS);
        assertTrue(machine.stoppedLoads <= 1, "stopped=" + machine.stoppedLoads);
        assertTrue(overheadS > 12 || machine.stoppedLoads == 0, "it foresees the end by itself");
      }
    }
  }

  @Test
  void shouldVerifyOneSettingWhereTwoDoNotFit() {
    SimulatedTrials machine = new SimulatedTrials(7, 0.05).model(_ -> 1e6).overheadS(14);
    TuningResult result = machine.tune("p99<10ms,20k/s", EXT4, BUDGET_NS);
    assertEquals(Outcome.MET, result.outcome());
    assertTrue(result.runnerUp().isEmpty());
  }

  @Test
  void shouldStopEarlyOnlyWhereTheAnswerIsClear() {
    long budgetNs = 600 * SECOND_NS;
    SimulatedTrials clear = new SimulatedTrials(8, 0.05).model(o -> 1e6 + o.groupDelayNs());
    clear.tune("p99<10ms,20k/s", EXT4, budgetNs);
    assertTrue(clear.elapsedNs < budgetNs / 3, "elapsedNs=" + clear.elapsedNs);
    SimulatedTrials close = new SimulatedTrials(8, 0.05).model(o -> 1e6 + o.groupDelayNs());
    close.tune("p99<1ms,20k/s", EXT4, budgetNs);
    assertTrue(close.elapsedNs > 0.9 * budgetNs, "elapsedNs=" + close.elapsedNs);
  }

  @Test
  void shouldDiscountAnOutlierThatItsNeighboursContradict() {
    Candidates candidates =
        Candidates.of(Requirement.parse("20k/s"), EXT4, Optional.empty(), List.of());
    List<Candidate> curve = candidates.space().curve(candidates.likeliest(), SearchKnob.DELAY);
    TrialTable table = new TrialTable(candidates.space());
    table.add(curve.get(4), SimulatedTrials.held(950_000));
    table.add(curve.get(12), SimulatedTrials.held(1_000_000));
    assertEquals(curve.get(4), table.ranking().getFirst());
    table.add(curve.get(3), SimulatedTrials.held(2_000_000));
    table.add(curve.get(5), SimulatedTrials.held(2_000_000));
    assertEquals(curve.get(12), table.ranking().getFirst());
  }

  @Test
  void shouldNotPreferASettingWhoseMedianHidesAFailedTrial() {
    Candidates candidates =
        Candidates.of(Requirement.parse("20k/s"), EXT4, Optional.empty(), List.of());
    List<Candidate> curve = candidates.space().curve(candidates.likeliest(), SearchKnob.DELAY);
    TrialTable table = new TrialTable(candidates.space());
    for (int i = 0; i < 2; i++) {
      table.add(curve.get(4), SimulatedTrials.held(750_000));
      table.add(curve.get(5), SimulatedTrials.held(820_000));
    }
    assertEquals(curve.get(4), table.ranking().getFirst());
    table.add(curve.get(4), SimulatedTrials.held(2_200_000));
    table.add(curve.get(5), SimulatedTrials.held(900_000));
    assertEquals(curve.get(5), table.ranking().getFirst());
  }
}
