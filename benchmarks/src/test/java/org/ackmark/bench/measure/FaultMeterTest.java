package org.ackmark.bench.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.IntStream;
import org.ackmark.results.model.Breakdown;
import org.ackmark.results.model.FaultPhase;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Readings;
import org.junit.jupiter.api.Test;

class FaultMeterTest {
  private final WriterGroup group = new WriterGroup(100, false);
  private final Writer writer = group.add(Shard.ONLY);
  private final FaultMeter meter =
      new FaultMeter(new TimeSeries(group, false, 1, true), 4, _ -> new Readings());

  private void commit(int count, long ns) {
    IntStream.range(0, count).forEach(_ -> writer.committed(0, ns));
  }

  private void phase(FaultPhase phase, int commits, long ns) throws InterruptedException {
    meter.began(phase);
    commit(commits, ns);
    Thread.sleep(60);
    meter.ended();
  }

  @Test
  void shouldNotCountWhatPrecedesOrFollowsTheFault() throws InterruptedException {
    phase(FaultPhase.BEFORE, 1_000, 100);
    commit(1_000, 100); // while the replica is being killed
    phase(FaultPhase.DURING, 4, 100);
    commit(1_000, 100);

    assertTrue(meter.readings().get(Metric.BEFORE_FAULT_PER_SECOND) > 0);
    assertEquals(0, meter.readings().get(Metric.DURING_FAULT_PER_SECOND));
  }

  @Test
  void shouldNotShowTheHealthyMedianDuringTheFault() throws InterruptedException {
    phase(FaultPhase.BEFORE, 1_000, 100);
    phase(FaultPhase.DURING, 100, 900);

    assertEquals(900, meter.readings().count(Metric.DURING_FAULT_P50_NS));
  }

  @Test
  void shouldNotTakeIdleWritersForAnOutage() throws InterruptedException {
    phase(FaultPhase.BEFORE, 1_000, 100);
    meter.stop();
    phase(FaultPhase.DURING, 0, 100);

    TrialResult result =
        new TrialResult(null, meter.readings(), Latency.none(), null, List.of(), Breakdown.NONE);
    assertNotNull(result.failedIfFaultIsMissing().failure());
  }
}
