package org.ackmark.bench.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.objective.SloParser;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Slo;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An objective that is met a hundred times over must not end as inconclusive. */
class VerificationTest {
  private static final Requirement EASY = Requirement.parse("p99<200ms,500/s");
  private static final long MS = 1_000_000;
  private static final long MINUTE_NS = 60_000 * MS;

  private static SimulatedTrials machine() {
    return new SimulatedTrials(1, 0.1).log(Variant.GROUP, 2 * MS).log(Variant.SYNC, 4 * MS);
  }

  private static List<VerifiedSetting> verify(SimulatedTrials machine, long budgetNs)
      throws IOException, InterruptedException {
    List<Finalist> finalists =
        List.of(Variant.GROUP, Variant.SYNC).stream()
            .map(variant -> new Finalist(Candidate.of(WalOptions.of(variant)), 500))
            .toList();
    return new Verification(
            machine.timed(EASY, budgetNs), EASY.bounds(), finalists, _ -> List.of(), 0)
        .run();
  }

  @Test
  void shouldNotDiscardADisturbedBlockThatMeetsTheBoundsAnyway() throws Exception {
    VerifiedSetting group = verify(machine().disturbed(load -> load == 3), MINUTE_NS).getFirst();
    assertEquals(Outcome.MET, group.outcome());
    assertEquals(TimeBudget.MIN_BLOCKS, group.blocks().size());
  }

  @Test
  void shouldReplaceADisturbedBlockThatFails() throws Exception {
    List<VerifiedSetting> verified =
        verify(machine().hiccup(1).hiccup(2).disturbed(load -> load == 1), 5 * MINUTE_NS);
    assertEquals(Outcome.MET, verified.getFirst().outcome());
    assertTrue(verified.getFirst().blocks().stream().allMatch(LoadTestResult::held));
    assertEquals(1, verified.getFirst().disturbed());
    assertEquals(1, verified.getLast().disturbed(), "the block is left out for both");
  }

  @ParameterizedTest
  @CsvSource({
    "20, 19, GROUP",
    "20, 10, SYNC",
    "210, 190, SYNC",
    "204, 196, SYNC"
  }) // the limit is 200
  void shouldNotDropTheFirstFinalistForTheNoiseOfOneBlock(long firstMs, long rivalMs, Variant kept)
      throws Exception {
    SimulatedTrials machine =
        new SimulatedTrials(1, 0).log(Variant.GROUP, firstMs * MS).log(Variant.SYNC, rivalMs * MS);

    verify(machine, 45_000 * MS); // too short for two

    assertEquals(Set.of(Variant.GROUP, Variant.SYNC), Set.copyOf(machine.verified.subList(0, 2)));
    assertEquals(Set.of(kept), Set.copyOf(machine.verified.subList(2, machine.verified.size())));
  }

  @Test
  void shouldNotBlameASettingForADisturbedMachine() throws Exception {
    SimulatedTrials slow = machine().model(_ -> 900.0 * MS);
    assertEquals(Outcome.NOT_MET, verify(slow, 5 * MINUTE_NS).getFirst().outcome());
    SimulatedTrials disturbed = machine().model(_ -> 900.0 * MS).disturbed(_ -> true);
    assertEquals(Outcome.INCONCLUSIVE, verify(disturbed, 5 * MINUTE_NS).getFirst().outcome());
  }

  @Test
  void shouldDistinguishAFinalStallFromAnOverload() {
    Latency stalled = new Latency(MS / 5, 55 * MS, null, 60 * MS, "too few values");
    Latency overloaded = new Latency(30 * MS, 59 * MS, null, 60 * MS, "too few values");
    assertTrue(LoadTestResult.isAllowedStall(60 * MS, stalled, 0, EASY.bounds()));
    assertFalse(LoadTestResult.isAllowedStall(60 * MS, overloaded, 0, EASY.bounds()));
    assertFalse(LoadTestResult.isAllowedStall(300 * MS, stalled, 0, EASY.bounds()));
    assertFalse(LoadTestResult.isAllowedStall(60 * MS, stalled, 0, Slo.NONE));
  }

  @Test
  void shouldNotTakeALongLinkForAnOverload() {
    Slo slo = SloParser.parse("max<1s");
    Latency stalled = new Latency(81 * MS, 190 * MS, null, 200 * MS, "too few values");
    Latency overloaded = new Latency(140 * MS, 199 * MS, null, 200 * MS, "too few values");
    assertTrue(LoadTestResult.isAllowedStall(200 * MS, stalled, 80 * MS, slo));
    assertFalse(LoadTestResult.isAllowedStall(200 * MS, overloaded, 80 * MS, slo));
  }

  @Test
  void shouldNotTakeTooFewValuesForAnEndlessWait() {
    Latency few = new Latency(MS, null, null, 3 * MS, "too few values");
    assertEquals(3 * MS, new LoadTestResult(0, 500, few, null, false).ns(Slo.Statistic.P99));
    assertEquals(LoadTestResult.FAILED_NS, LoadTestResult.stopped(500).ns(Slo.Statistic.P99));
  }
}
