package org.ackmark.bench.tune;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.bench.tune.SettingTrials.Stage;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;

class TimeBudgetTest {
  private static final long SECOND_NS = 1_000_000_000;

  private static TimeBudget of(String requirement, long seconds) {
    return new TimeBudget(Requirement.parse(requirement), seconds * SECOND_NS, Scenario.PLAIN);
  }

  @Test
  void shouldRefuseOnlyABudgetThatCanGiveNoAnswer() {
    assertTrue(of("20k/s", 65).fits());
    assertFalse(of("20k/s", 20).fits());
    assertFalse(of("p99<2ms", 65).fits());
  }

  @Test
  void shouldMeasureSlowRatesLongEnoughForTheirPercentiles() {
    assertTrue(of("100/s", 3600).blockWindowNs() >= 11.5 * SECOND_NS); // 1,000 random arrivals
    assertTrue(of("p99.9<1s,1k/s", 3600).windowNs(Stage.SEARCH, 1000) > 10 * SECOND_NS);
  }

  @Test
  void shouldEndTheSearchWhileThereIsTimeToVerify() {
    SimulatedTrials machine = new SimulatedTrials(1, 0);
    TimedTrials trials = machine.timed(Requirement.parse("20k/s"), 300 * SECOND_NS);
    assertTrue(trials.allowsSearch(Candidate.of(WalOptions.of(Variant.GROUP)), 20_000));
    machine.elapsedNs = 200 * SECOND_NS;
    assertFalse(trials.allowsSearch(Candidate.of(WalOptions.of(Variant.GROUP)), 20_000));
    assertTrue(trials.verificationLoads(20_000, TimeBudget.LOSSES_NS) >= 2 * TimeBudget.MIN_BLOCKS);
  }
}
