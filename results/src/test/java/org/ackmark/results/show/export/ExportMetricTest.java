package org.ackmark.results.show.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.Map;
import org.ackmark.results.model.Costs;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Samples;
import org.junit.jupiter.api.Test;

class ExportMetricTest {
  @Test
  void shouldExportWhatACommitTakesOfProcessorsAndNetwork() {
    Observation observation =
        Samples.observation(Samples.point("group", Guarantee.POWER_LOSS, 64), 0)
            .cost(Costs.withUsage(Costs.of(200, 1_000_000_000, 200, 200, 200), null, 25_000.0))
            .metric(Metric.WIRE_BYTES_PER_COMMIT, 2_100)
            .ok();
    Map<ExportMetric, Double> exported = ExportMetric.of(observation);
    ExportMetric wire = new ExportMetric("wireBytesPerCommit", "wire-bytes", "op");
    assertEquals(2_100, exported.get(wire));
    assertFalse(wire.higherIsBetter());
    assertEquals(25_000, exported.get(new ExportMetric("cpuNsPerCommit", "cpu-ns", "op")));
  }
}
