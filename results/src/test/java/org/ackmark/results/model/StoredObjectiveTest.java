package org.ackmark.results.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredObjectiveTest {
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
    StoredObjective objective = StoredObjective.parse(text);
    assertEquals(statistic, objective.statistic());
    assertEquals(limitNs, objective.limitNs());
    assertEquals(metric, StoredObjective.metric(statistic));
  }

  @Test
  void shouldHaveNoLimitWithoutAnObjective() {
    assertNull(StoredObjective.parse(null).limitNs());
  }
}
