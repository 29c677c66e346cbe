package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.ackmark.bench.jmh.ForkMetric;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForkResultTest {
  @ParameterizedTest
  @CsvSource({
    "1, 89, 1000, true",
    "1, 500, 3000, false",
    "1, 89, 100, false",
    "0, 89, 1000, false"
  })
  void shouldMarkOnlyAWindowThatTheBytesCutToABurst(
      double endedAtBytes, double activeMs, long plannedMs, boolean marked) {
    ForkResult result =
        new ForkResult(
            Map.of(ForkMetric.ENDED_AT_BYTES, endedAtBytes, ForkMetric.ACTIVE_NS, activeMs * 1e6),
            1,
            null,
            null);
    assertEquals(
        marked
            ? "the measurement reached its byte limit after only 89.0 ms; raise observation.bytes"
            : null,
        result.markedIfShort(plannedMs * 1_000_000).remark());
  }
}
