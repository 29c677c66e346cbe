package org.ackmark.results.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import org.ackmark.results.model.Slo.Statistic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredSloTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "p50<1ms,p99<2ms,max<1s | p99   | 2e6    | responseP99Ns",
        "p99<=500us             | p99   | 5e5    | responseP99Ns",
        "p99.9<2ms,max<1s       | p99.9 | 2e6    | responseP999Ns",
        "max<1min               | max   | 60e9   | responseMaxNs",
        "max<1h                 | max   | 3600e9 | responseMaxNs"
      })
  void shouldNotTakeTheLimitOfAnotherStatistic(
      String text, String statistic, double limitNs, String metric) {
    Slo objective = Slo.stored(text);
    assertEquals(statistic, objective.plotted().label());
    assertEquals(limitNs, objective.limitNs(objective.plotted()));
    assertEquals(metric, objective.plotted().metric().label());
  }

  @Test
  void shouldHaveNoLimitWithoutAnObjective() {
    assertNull(Slo.stored(null).limitNs(Statistic.P99));
  }

  @ParameterizedTest
  @CsvSource({"p99<=2ms, MET", "p99<2ms, NOT_MET"})
  void shouldNotForgetThatABoundIsInclusive(String text, Objective.Outcome expected) {
    Slo slo = Slo.stored(text + ",500/s,lose 10ms");
    assertEquals(text, slo.toString());
    assertEquals(expected, slo.outcome(new Latency(1L, 2_000_000L, null, 3_000_000L, "few")));
  }
}
