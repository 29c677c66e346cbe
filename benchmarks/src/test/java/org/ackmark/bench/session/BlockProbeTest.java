package org.ackmark.bench.session;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.ackmark.bench.machine.probe.ProbeMethod;
import org.ackmark.results.model.ProbePoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlockProbeTest {
  @ParameterizedTest
  @CsvSource({"10000, 50", "200, 200", "100, 250"})
  void shouldNotLeaveASlowDiskTooFewWritesForAMedian(double writesPerSecond, long ms) {
    ProbePoint direct =
        new ProbePoint(
            ProbeMethod.DIRECT_DSYNC.label(),
            4096,
            1,
            writesPerSecond,
            null,
            null,
            null,
            null,
            null);

    assertEquals(ms * 1_000_000, BlockProbe.repeatedSliceNs(new Floors(List.of(direct))));
  }

  @Test
  void shouldNotTakeAnUnknownDiskForAFastOne() {
    assertEquals(250_000_000, BlockProbe.repeatedSliceNs(Floors.NONE));
  }
}
