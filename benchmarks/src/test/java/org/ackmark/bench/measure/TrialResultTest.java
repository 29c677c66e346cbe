package org.ackmark.bench.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.ackmark.results.model.Breakdown;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Readings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrialResultTest {
  @ParameterizedTest
  @CsvSource({
    "1, 89, 1000, true",
    "1, 500, 3000, false",
    "1, 89, 100, false",
    "0, 89, 1000, false"
  })
  void shouldMarkOnlyAWindowThatTheBytesCutToABurst(
      double endedAtBytes, double activeMs, long plannedMs, boolean marked) {
    TrialResult result =
        new TrialResult(
            null,
            new Readings(
                Map.of(Metric.ENDED_AT_BYTES, endedAtBytes, Metric.ACTIVE_NS, activeMs * 1e6)),
            Latency.none(),
            null,
            List.of(),
            Breakdown.NONE);
    assertEquals(
        marked
            ? "the measurement reached its byte limit after only 89.0 ms; raise observation.bytes"
            : null,
        result.markedIfShort(plannedMs * 1_000_000).remark());
  }
}
