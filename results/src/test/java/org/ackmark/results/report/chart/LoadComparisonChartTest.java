package org.ackmark.results.report.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class LoadComparisonChartTest {
  @Test
  void shouldMarkOnlyABoundOnTheP99() {
    assertEquals(Optional.of(2e6), LoadComparisonChart.p99BoundNs("p50<1ms,p99<2ms,max<1s"));
    assertEquals(Optional.of(5e5), LoadComparisonChart.p99BoundNs("p99<=500us"));
    assertEquals(Optional.empty(), LoadComparisonChart.p99BoundNs("p99.9<2ms,max<1s"));
  }
}
