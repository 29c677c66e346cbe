package org.ackmark.results.judge.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.Map;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Limit.Cause;
import org.ackmark.results.model.Slo;
import org.junit.jupiter.api.Test;

/** The slower half waits for the device, the slowest 1 % in the queue, the slowest for a roll. */
class TailRuleTest {
  private static final long US = 1_000;

  private static Limit limit(long p50Ns, long p99Ns, String slo) {
    Latency response = new Latency(p50Ns, p99Ns, p99Ns, 100 * p99Ns, null);
    Map<Slo.Statistic, SlowCommits> slow =
        Map.of(
            Slo.Statistic.P50, new SlowCommits(p50Ns, Map.of(Wait.DEVICE, 500L)),
            Slo.Statistic.P99, new SlowCommits(p99Ns, Map.of(Wait.QUEUE, 10L)),
            Slo.Statistic.MAX, new SlowCommits(response.maxNs(), Map.of(Wait.ROLL, 1L)));
    MachineUse machine = new MachineUse(1_000_000_000, Map.of(), 0, null, null, 2, null, null);
    LogUse log =
        new LogUse(
            new DiskUse(0.9, 9e6, 1e4, (double) p50Ns, 0, 1), 100, 1e6, p50Ns, p50Ns, false, true);
    return new TailRule(machine, log).ofResponse(slow, response, Slo.stored(slo));
  }

  private static Cause cause(long p50Ns, long p99Ns, String slo) {
    return limit(p50Ns, p99Ns, slo).cause();
  }

  @Test
  void shouldNotAdviseAgainstADelayThatMeetsTheObjective() {
    assertNull(limit(1_000 * US, 3_000 * US, "p99<10ms").advice());
    assertEquals(TailText.QUEUE.advice(), limit(1_000 * US, 3_000 * US, "p99<2ms").advice());
    assertEquals(TailText.QUEUE.advice(), limit(1_000 * US, 3_000 * US, null).advice());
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
