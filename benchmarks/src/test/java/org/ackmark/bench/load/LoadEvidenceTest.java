package org.ackmark.bench.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.machine.limit.LogUse;
import org.ackmark.bench.machine.limit.MachineUse;
import org.ackmark.bench.machine.limit.Samples;
import org.ackmark.bench.objective.SloParser;
import org.ackmark.results.judge.summary.DiskUse;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Limit.Cause;
import org.ackmark.results.model.Slo;
import org.junit.jupiter.api.Test;

/** The slower half waits for the device, the slowest 1 % in the queue, the slowest for a roll. */
class LoadEvidenceTest {
  private static final long US = 1_000;

  private static Cause cause(long p50Ns, long p99Ns, String slo) {
    Latency response = new Latency(p50Ns, p99Ns, p99Ns, 100 * p99Ns, null);
    LoadEvidence evidence =
        new LoadEvidence(
            new MachineUse(1_000_000_000, Map.of(), 0, null, null, 2, null, null),
            new WatchedDisk.Calls(100, p50Ns, p50Ns),
            Map.of(
                Slo.Statistic.P50, Samples.slow(p50Ns, Map.of("DEVICE", 500L)),
                Slo.Statistic.P99, Samples.slow(p99Ns, Map.of("QUEUE", 10L)),
                Slo.Statistic.MAX, Samples.slow(response.maxNs(), Map.of("ROLL", 1L))));
    LogUse log =
        new LogUse(
            new DiskUse(0.9, 9e6, 1e4, (double) p50Ns, 0, 1), 100, 1e6, p50Ns, p50Ns, false, true);
    return evidence
        .ofResponse(log, response, Optional.ofNullable(slo).map(SloParser::parse))
        .cause();
  }

  @Test
  void shouldNameNothingForQuickCommitsUnlessTheyBreakTheObjective() {
    assertEquals(Cause.NONE, cause(200 * US, 900 * US, null));
    assertEquals(Cause.QUEUE, cause(200 * US, 900 * US, "p99<500us"));
    assertEquals(Cause.SEGMENT_ROLL, cause(200 * US, 900 * US, "p99<1ms,max<10ms"));
  }

  @Test
  void shouldJudgeByTheSlowerHalfWhereThereIsNoTail() {
    assertEquals(Cause.SYNC_TIME, cause(10_000 * US, 20_000 * US, null));
    assertEquals(Cause.QUEUE, cause(1_000 * US, 20_000 * US, null));
  }
}
