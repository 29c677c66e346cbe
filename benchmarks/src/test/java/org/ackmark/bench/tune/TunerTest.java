package org.ackmark.bench.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.LogProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TunerTest {
  private static final long MINUTE_NS = 60_000_000_000L;
  private static final double SYNC_NS = 200_000;
  private static final double NOISE = 0.1;
  private static final Candidates.Facts FACTS =
      new Candidates.Facts(SYNC_NS, null, 4096, Optional.empty(), true);

  private static TuningResult tune(String requirement, SimulatedTrials trials) {
    return tune(requirement, trials, Optional.empty());
  }

  private static TuningResult tune(
      String requirement, SimulatedTrials trials, Optional<WalOptions> inUse) {
    Candidates candidates = Candidates.of(Requirement.parse(requirement), FACTS, inUse, List.of());
    return trials.tune(candidates, 5 * MINUTE_NS, Map.of());
  }

  @Test
  void shouldRecommendTheFastestThatMeetsTheObjective() {
    SimulatedTrials trials =
        new SimulatedTrials(1, NOISE)
            .log(Variant.GROUP, 1_500_000)
            .log(Variant.MMAP_GROUP, 900_000);
    TuningResult tuning = tune("p99<2ms,20k/s,lose nothing", trials);
    assertEquals(Outcome.MET, tuning.outcome());
    assertEquals(Variant.MMAP_GROUP, tuning.best().candidate().options().variant());
    assertTrue(tuning.runnerUp().orElseThrow().p99Ns() < 1_500_000);
  }

  @Test
  void shouldNotRecommendWhatWasOnlyLucky() {
    SimulatedTrials trials =
        new SimulatedTrials(2, NOISE)
            .log(Variant.GROUP, 1_500_000)
            .log(Variant.MMAP_GROUP, 4_000_000)
            .lucky(Variant.MMAP_GROUP, 500_000);
    TuningResult tuning = tune("p99<2ms,2k/s,lose nothing", trials);
    assertEquals(Variant.GROUP, tuning.best().candidate().options().variant());
    assertEquals(Outcome.NOT_MET, tuning.runnerUp().orElseThrow().outcome());
  }

  @Test
  void shouldBeInconclusiveIfTheIntervalIncludesTheLimit() {
    SimulatedTrials trials = new SimulatedTrials(3, 0.3).log(Variant.GROUP, 2_000_000);
    assertEquals(Outcome.INCONCLUSIVE, tune("p99<2ms,20k/s", trials).outcome());
  }

  @Test
  @Tag("deep")
  void shouldRarelyAcceptASettingThatMissesTheObjective() {
    long wrong =
        IntStream.range(0, 200).filter(seed -> atLimit(seed, 0.2).outcome() == Outcome.MET).count();
    assertTrue(wrong <= 20, "wrong in " + wrong + " of 200"); // 1 in 20 by its confidence
    assertTrue( // the plan catches what the interval lets through
        IntStream.range(0, 1_000).anyMatch(seed -> atLimit(seed, 0.4).best().isOnlyPlanTooHigh()),
        "with no error at all the interval would be too wide");
  }

  private static TuningResult atLimit(int seed, double noise) {
    SimulatedTrials trials = new SimulatedTrials(seed, noise).log(Variant.MMAP_GROUP, 2_000_001);
    return tune("p99<2ms,20k/s", trials);
  }

  @Test
  void shouldNameTheNearestWhereNothingMeetsIt() {
    SimulatedTrials trials =
        new SimulatedTrials(4, NOISE)
            .log(Variant.GROUP, 1_500_000)
            .log(Variant.DIRECT, 700_000)
            .log(Variant.ASYNC, 30_000);
    TuningResult tuning = tune("p99<100us,1k/s", trials);
    assertEquals(Outcome.NOT_MET, tuning.outcome());
    assertEquals(Variant.DIRECT, tuning.best().candidate().options().variant());
    assertEquals(Variant.ASYNC, tuning.looser().orElseThrow().candidate().options().variant());
    assertTrue(tuning.looser().orElseThrow().trial().p99Ns() < 100_000);
  }

  @Test
  void shouldPreferTheDefaultsToWhatIsHardlyFaster() {
    SimulatedTrials trials =
        new SimulatedTrials(5, 0).log(Variant.GROUP, 1_090_000).log(Variant.MMAP_GROUP, 1_000_000);
    assertEquals(
        Variant.GROUP, tune("p99<2ms,2k/s", trials).best().candidate().options().variant());
    trials =
        new SimulatedTrials(5, 0).log(Variant.GROUP, 1_110_000).log(Variant.MMAP_GROUP, 1_000_000);
    assertEquals(
        Variant.MMAP_GROUP, tune("p99<2ms,2k/s", trials).best().candidate().options().variant());
  }

  @Test
  void shouldVerifyInMirroredOrder() {
    SimulatedTrials trials =
        new SimulatedTrials(6, 0).log(Variant.GROUP, 1_000_000).log(Variant.MMAP_GROUP, 800_000);
    tune("p99<2ms,2k/s", trials);
    assertEquals(
        List.of(Variant.MMAP_GROUP, Variant.GROUP, Variant.GROUP, Variant.MMAP_GROUP),
        trials.verified.subList(0, 4));
    assertTrue(trials.verified.size() >= 2 * TimeBudget.MIN_BLOCKS);
  }

  @Test
  void shouldFindTheHighestRateWhereNoneIsAsked() {
    SimulatedTrials trials =
        new SimulatedTrials(8, 0.02)
            .log(Variant.GROUP, 1_000_000)
            .capacity(Variant.GROUP, 150_000)
            .log(Variant.GROUP_DIRECT, 1_000_000)
            .capacity(Variant.GROUP_DIRECT, 200_000);
    TuningResult tuning = tune("p99<2ms", trials);
    assertEquals(Outcome.MET, tuning.outcome());
    assertEquals(Variant.GROUP_DIRECT, tuning.best().candidate().options().variant());
    long rate = tuning.best().finalist().ratePerSecond();
    assertTrue(rate > 160_000 && rate <= 200_000, "rate=" + rate);
  }

  @Test
  void shouldNotSpendItsTimeOnRatesFarAboveTheAnswer() {
    SimulatedTrials trials =
        new SimulatedTrials(13, 0.02).log(Variant.GROUP, 1_000_000).capacity(Variant.GROUP, 60_000);
    TuningResult tuning = tune("p99<2ms", trials);
    assertTrue(tuning.best().finalist().ratePerSecond() > 50_000, tuning.best()::toString);
    assertTrue(trials.rates.getFirst() < 30_000, trials.rates::toString);
    long beyond = trials.rates.stream().filter(rate -> rate > 120_000).count();
    assertTrue(beyond <= 2, trials.rates::toString);
  }

  @Test
  void shouldNotJumpToARateWithoutEvidence() {
    SimulatedTrials trials =
        new SimulatedTrials(15, 0.02).log(Variant.GROUP, 1_000_000).capacity(Variant.GROUP, 60_000);
    trials.tune("p99<2ms", FACTS, 5 * MINUTE_NS / 2);
    long tried = trials.rates.subList(0, 4).stream().mapToLong(Long::longValue).max().orElse(0);
    assertTrue(trials.rates.get(4) < 2 * tried, trials.rates::toString);
  }

  @Test
  void shouldNotLoadPerCommitSyncAboveTheDevicesSyncRate() {
    SimulatedTrials trials = new SimulatedTrials(16, 0.02).log(Variant.GROUP, 1_000_000);
    trials.capacity(Variant.SYNC, 5_000);
    trials.tune("p99<2ms", FACTS, 10 * MINUTE_NS);
    assertTrue(
        trials.maxRate(Variant.SYNC) <= 1.05 * 1e9 / SYNC_NS,
        "rate=" + trials.maxRate(Variant.SYNC));
    assertTrue(trials.maxRate(Variant.SYNC) > 0, "it was not tried");
  }

  @Test
  void shouldNotBeMisledByAHiccup() {
    for (int hiccup = 1; hiccup <= 8; hiccup++) {
      SimulatedTrials trials =
          new SimulatedTrials(14, 0.02)
              .log(Variant.GROUP, 1_000_000)
              .capacity(Variant.GROUP, 60_000)
              .hiccup(hiccup);
      long rate = tune("p99<2ms", trials).best().finalist().ratePerSecond();
      assertTrue(rate > 45_000 && rate <= 60_000, "hiccup=" + hiccup + " rate=" + rate);
    }
  }

  @Test
  void shouldNotMeetTheObjectiveIfTheRateIsMissed() {
    SimulatedTrials trials =
        new SimulatedTrials(9, 0).log(Variant.GROUP, 1_000_000).capacity(Variant.GROUP, 10_000);
    for (Variant variant : Variant.values()) {
      if (variant.policy() == Variant.Policy.GROUP
          || variant.policy() == Variant.Policy.PIPELINED_GROUP) {
        trials.capacity(variant, 10_000);
      }
    }
    assertEquals(Outcome.NOT_MET, tune("20k/s", trials).outcome());
  }

  @Test
  void shouldTryTheSettingInUseToo() {
    WalOptions inUse = WalOptions.of(Variant.GROUP).withSegmentBytes(1 << 20);
    SimulatedTrials trials = new SimulatedTrials(10, 0).log(Variant.GROUP, 1_000_000);
    TuningResult tuning = tune("p99<2ms,20k/s", trials, Optional.of(inUse));
    assertEquals(WalOptions.of(Variant.GROUP), tuning.best().candidate().options());
    assertFalse(tuning.best().candidate().inUse());
    assertTrue(tuning.runnerUp().orElseThrow().candidate().inUse());
  }

  @Test
  void shouldGiveUpIfLoadsNeverEnd() {
    SimulatedTrials trials = new SimulatedTrials(11, 0).log(Variant.GROUP, 1_000_000);
    TuningResult tuning = tune("p99<2ms,5k/s", trials.overheadS(60));
    assertTrue(trials.loads < 6, "loads=" + trials.loads);
    assertEquals(Outcome.INCONCLUSIVE, tuning.outcome());
    assertTrue(
        tuning.ruledOut().stream().anyMatch(out -> out.reason().startsWith(TimeBudget.NO_TIME)));
  }

  @Test
  void shouldNotRecommendWhatLosesMoreThanItPromises() {
    SimulatedTrials trials =
        new SimulatedTrials(12, 0).log(Variant.GROUP, 1_500_000).log(Variant.MMAP_GROUP, 900_000);
    Requirement asked = Requirement.parse("p99<2ms,2k/s");
    Candidates candidates = Candidates.of(asked, FACTS, Optional.empty(), List.of());
    Candidate broken = Candidate.of(WalOptions.of(Variant.MMAP_GROUP));
    TuningResult tuning = trials.tune(candidates, 5 * MINUTE_NS, Map.of(broken, "lost 3 records"));
    assertEquals(Variant.GROUP, tuning.best().candidate().options().variant());
    assertEquals("lost 3 records", tuning.runnerUp().orElseThrow().brokenPromise());
  }

  private record Setting(String name, Guarantee guarantee) implements LogProvider {
    @Override
    public ForeignLog open(Path directory) {
      throw new UnsupportedOperationException();
    }
  }

  @Test
  void shouldTakeASlowerSettingIfAllFasterOnesBreakTheirPromise() {
    List<LogProvider> own =
        Stream.of("1000", "3000", "9000", "27000", "81000")
            .<LogProvider>map(name -> new Setting(name, Guarantee.POWER_LOSS))
            .toList();
    Candidates candidates =
        new ChosenVariants(false, List.of())
            .among(Candidates.of(Requirement.parse("p99<2ms,20k/s"), FACTS, Optional.empty(), own));
    Map<Candidate, String> broken =
        own.stream().limit(3).collect(Collectors.toMap(Candidate::of, _ -> "lost"));
    TuningResult tuning = new SimulatedTrials(1, 0).tune(candidates, 5 * MINUTE_NS, broken);
    assertEquals(Outcome.MET, tuning.outcome());
    assertEquals("27000", tuning.best().candidate().title());
  }
}
