package org.ackmark.bench.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.ackmark.bench.objective.ReplicaTerms;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.bench.tune.SyncProbe.Sync;
import org.ackmark.results.judge.tune.TuneResult;
import org.ackmark.results.model.Objective.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FloorCheckTest {
  private static final Requirement ASKED = Requirement.parse("p99<10ms,20k/s");
  private static final SyncFloor SLOW = new SyncFloor(20e6, true);
  private static final SyncFloor FAST = new SyncFloor(1e6, true);

  private static Candidates candidates(Requirement asked) {
    return Candidates.of(
        asked, new Candidates.Facts(SLOW.syncNs(), null, 4096), Optional.empty(), List.of());
  }

  private static boolean rulesOut(Requirement asked, FloorCheck.Device device) throws Exception {
    return FloorCheck.against(candidates(asked), device).isPresent();
  }

  @ParameterizedTest
  @CsvSource({
    "'p99<10ms', 12, false, true",
    "'p99<10ms', 10.5, false, false",
    "'p99<10ms,20k/s', 9, true, true",
    "'p99<10ms,20k/s', 9, false, false",
    "'p99<10ms,10/s', 9, true, false",
    "'p99<10ms', 9, true, false",
    "'p99<10ms,20k/s', 6, true, true",
    "'p50<10ms,20k/s', 6, true, false",
    "'p99<10ms,20k/s,lose 100ms', 20, true, false",
    "'p99<10ms,20k/s,survive process', 20, true, false",
    "'20k/s', 20, true, false",
  })
  void shouldRuleOutNoMoreAndNoLessThanTheFloorProves(
      String asked, double syncMs, boolean serial, boolean out) throws Exception {
    assertEquals(out, rulesOut(Requirement.parse(asked), _ -> new SyncFloor(1e6 * syncMs, serial)));
  }

  @Test
  void shouldNotTrustOneMethodOrOneRound() throws Exception {
    AtomicInteger probes = new AtomicInteger();
    assertFalse(rulesOut(ASKED, _ -> probes.incrementAndGet() == 7 ? FAST : SLOW));
    assertFalse(rulesOut(ASKED, method -> method.direct() ? FAST : SLOW));
    assertTrue(rulesOut(ASKED, _ -> SLOW));
  }

  @ParameterizedTest
  @CsvSource({"HOSTS, false", "ONE_PROCESS, true"})
  void shouldNotJudgeOtherHostsByThisDisk(Placement placement, boolean out) throws Exception {
    Requirement replicated =
        new Requirement(
            ASKED.slo(),
            ASKED.ratePerSecond(),
            ASKED.maxLoss(),
            ASKED.crash(),
            Optional.of(ReplicaTerms.parse("3", ReplicaTerms.Failures.ALL, placement)),
            ASKED.recoverWithinNs());
    assertEquals(out, rulesOut(replicated, _ -> SLOW));
  }

  @Test
  void shouldNotTakeOverlappingOrLateSyncsForWaitingOnes() {
    Sync first = new Sync(0, 100);
    assertTrue(new Sync(33, 200).waitedFor(first, 100));
    assertFalse(new Sync(33, 133).waitedFor(first, 100));
    assertTrue(new Sync(33, 133).beganDuring(first, 100));
    assertFalse(new Sync(90, 190).beganDuring(first, 100));
  }

  @Test
  void shouldNotSayNoWithoutAWayOut() {
    Candidates all = candidates(ASKED);
    TuneResult result =
        new TuneRecords(
                all.space(),
                new TimeBudget(ASKED, 180_000_000_000L, Scenario.PLAIN),
                CrashTests.NONE)
            .of(SLOW, all);
    assertEquals(Outcome.NOT_MET, result.outcome());
    String advice = result.notes().getLast();
    assertTrue(
        advice.matches(".*above 39.. ms, a setting that allows data loss .* less than 5.03 ms."),
        advice);
  }
}
