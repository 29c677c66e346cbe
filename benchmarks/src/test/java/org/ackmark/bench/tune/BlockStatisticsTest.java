package org.ackmark.bench.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ackmark.results.model.Slo;
import org.junit.jupiter.api.Test;

class BlockStatisticsTest {
  private final Random random = new Random(3);

  private List<LoadTestResult> run(int blocks) {
    double ns = 3e6 * Math.exp(0.15 * random.nextGaussian());
    return Stream.generate(
            () -> SimulatedTrials.held(Math.round(ns * Math.exp(0.1 * random.nextGaussian()))))
        .limit(blocks)
        .toList();
  }

  @Test
  void shouldPlanForALaterRunAlthoughRunsDifferMoreThanBlocks() {
    int abovePlan = 0;
    int aboveInterval = 0;
    for (int i = 0; i < 1_000; i++) {
      List<LoadTestResult> tuned = run(5);
      long laterNs = BlockStatistics.centerNs(run(4), Slo.Statistic.P99);
      abovePlan += laterNs > BlockStatistics.planNs(tuned, Slo.Statistic.P99, 0) ? 1 : 0;
      aboveInterval +=
          laterNs > BlockStatistics.intervalNs(tuned, Slo.Statistic.P99).high() ? 1 : 0;
    }
    assertTrue(abovePlan <= 50 && aboveInterval > 200, abovePlan + " and " + aboveInterval);
  }

  @Test
  void shouldNotPlanFarBeyondOneStall() {
    List<LoadTestResult> loads =
        LongStream.of(3, 3, 3, 3, 30).mapToObj(ms -> SimulatedTrials.held(ms * 1_000_000)).toList();
    assertEquals(75e6, (double) BlockStatistics.planNs(loads, Slo.Statistic.P99, 0), 1);
    assertEquals(
        125_000_000,
        BlockStatistics.planNs(loads.subList(0, 4), Slo.Statistic.P99, 100_000_000),
        "a stall in a disturbed load is reported, and so planned for");
  }
}
