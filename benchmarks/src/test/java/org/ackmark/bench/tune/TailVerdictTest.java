package org.ackmark.bench.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.ackmark.bench.objective.Interference;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.results.judge.tune.TuneResult;
import org.ackmark.results.judge.verdict.SyncDoubts;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.show.table.TuneText;
import org.ackmark.results.store.DurableFile;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.Redactor;
import org.ackmark.results.store.latency.HistogramFiles;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.results.store.latency.LatencyInterval;
import org.ackmark.results.store.latency.Timing;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No stall may be outvoted, hidden or blamed on the wrong cause. */
class TailVerdictTest {
  private static final long MS = 1_000_000;
  private static final String MAX = "max<500ms,800/s";
  private static final String P99 = "p99<10ms,800/s";
  private static final LoadTestResult QUICK = stalled(0, null);
  private static final LoadTestResult STALLED = stalled(30, null);
  private static final LoadTestResult PAUSED = stalled(30, Interference.PAUSES);

  /** Returns a load in which that share of the records takes 900 ms, and the others 2 ms. */
  private static LoadTestResult stalled(long percent, Interference cause) {
    LatencyHistogram times = new LatencyHistogram();
    times.record(2 * MS, 24 * (100 - percent));
    if (percent > 0) {
      times.record(900 * MS, 24 * percent);
    }
    return new LoadTestResult(
        0,
        800,
        times.latency(),
        null,
        false,
        cause,
        times,
        Optional.empty(),
        Optional.empty(),
        /* lagged= */ false);
  }

  /** Tunes on a machine whose loads of the verification, counted from 0, are given. */
  private static TuneResult tune(String requirement, IntFunction<LoadTestResult> loads) {
    return tune(requirement, 1_200, 2 * MS, loads);
  }

  private static TuneResult tune(
      String requirement, long seconds, long searchP99Ns, IntFunction<LoadTestResult> loads) {
    Requirement asked = Requirement.parse(requirement);
    Candidates all =
        Candidates.of(
            asked, new Candidates.Facts(200_000, null, 4096), Optional.empty(), List.of());
    TimeBudget budget = new TimeBudget(asked, seconds * 1_000 * MS, Scenario.PLAIN);
    SimulatedTrials machine =
        new SimulatedTrials(1, 0).model(_ -> (double) searchP99Ns).verifying(loads);
    TuningResult tuning = machine.tune(all, budget.budgetNs(), Map.of());
    return new TuneRecords(all.space(), budget, TuneRecordsTest.crashTested(tuning))
        .of(tuning, SyncDoubts.NONE);
  }

  private static IntFunction<LoadTestResult> inFirstBlock(LoadTestResult load) {
    return number -> number < TimeBudget.FINALISTS ? load : QUICK;
  }

  private static String text(TuneResult result) {
    return TuneText.document(result).render(TableStyle.plain().withWidth(2_000));
  }

  private static void assertAnswer(Outcome outcome, String part, TuneResult result) {
    assertEquals(outcome, result.outcome(), text(result));
    assertTrue(text(result).contains(part), text(result));
  }

  @Test
  void shouldNotJudgeOrQuoteTheMaximumByTheTypicalBlock() {
    assertAnswer(Outcome.NOT_MET, "max 900 ms", tune(MAX, inFirstBlock(STALLED)));
    assertAnswer(Outcome.MET, "max 900 ms", tune("max<3s,800/s", inFirstBlock(STALLED)));
  }

  @Test
  void shouldNotDiluteAStallWithMoreBlocks() {
    TuneResult result = tune(P99, inFirstBlock(STALLED));
    assertAnswer(Outcome.NOT_MET, "p99 900 ms", result);
    assertEquals(TimeBudget.MIN_BLOCKS, result.best().blocks());
    assertAnswer(Outcome.INCONCLUSIVE, "plan for", tune(P99, inFirstBlock(stalled(2, null))));
  }

  @Test
  void shouldNotConfirmAPercentileWhoseHistogramIsLost() {
    LoadTestResult lost = new LoadTestResult(0, 800, stalled(2, null).response(), null, false);
    assertAnswer(Outcome.INCONCLUSIVE, "p99 900 ms", tune(P99, inFirstBlock(lost)));
  }

  @Test
  void shouldNotOutvoteAFailedLoad() {
    LoadTestResult failed = new LoadTestResult(0, 800, Latency.none(), "the log hung", false);
    assertAnswer(Outcome.NOT_MET, "the log hung", tune("800/s", inFirstBlock(failed)));
    assertAnswer(Outcome.NOT_MET, "the log hung", tune(MAX, inFirstBlock(failed)));
    LoadTestResult behind = new LoadTestResult(0, 800, QUICK.response(), "missed its rate", false);
    assertAnswer(Outcome.MET, "The objective was missed in 1 of", tune(MAX, inFirstBlock(behind)));
  }

  @Test
  void shouldNotLetAStallExcuseItselfAsADisturbance() {
    String named =
        "1 load test under unusual disk or CPU conditions: the slowest commit took 900 ms";
    assertAnswer(Outcome.INCONCLUSIVE, named, tune(MAX, inFirstBlock(STALLED.withDisturbed(true))));
    assertAnswer(Outcome.INCONCLUSIVE, named, tune(P99, inFirstBlock(PAUSED.withDisturbed(true))));
    assertAnswer(Outcome.MET, named, tune(P99, inFirstBlock(STALLED.withDisturbed(true))));
  }

  @Test
  void shouldNotRecommendTheFinalistThatAStallHappenedToSpare() {
    for (LoadTestResult stall : List.of(STALLED, PAUSED, PAUSED.withDisturbed(true))) {
      for (int hit : List.of(0, 1, 4, 9)) {
        assertAnswer(Outcome.INCONCLUSIVE, "900 ms", tune(MAX, n -> n == hit ? stall : QUICK));
      }
    }
    IntFunction<LoadTestResult> alwaysTheSecond = n -> n % 4 == 1 || n % 4 == 2 ? STALLED : QUICK;
    assertAnswer(Outcome.MET, "max 2.00 ms", tune(MAX, alwaysTheSecond));
  }

  @Test
  void shouldNotEscapeAPauseByTryingAnotherRate() {
    for (int hit : List.of(0, 1, 12)) {
      assertAnswer(
          Outcome.INCONCLUSIVE, "900 ms", tune("max<500ms", n -> n == hit ? PAUSED : QUICK));
    }
    assertAnswer(Outcome.MET, "max 2.00 ms", tune("max<500ms", n -> n == 12 ? STALLED : QUICK));
  }

  @Test
  void shouldCountPausesInEveryLoadAsTheCostOfTheSetting() {
    assertAnswer(
        Outcome.NOT_MET,
        "comes nearest",
        tune(P99, 1_200, 900 * MS, _ -> stalled(3, Interference.PAUSES)));
    assertAnswer(
        Outcome.NOT_MET,
        "missed",
        tune("800/s", 1_200, 900 * MS, _ -> PAUSED.withProblem("missed")));
    assertEquals(Outcome.NOT_MET, tune(P99, _ -> stalled(3, null)).outcome());
  }

  @Test
  void shouldNotSayNoWherePausesHitOnlySomeLoads() {
    TuneResult result =
        tune(P99, n -> n < TimeBudget.FINALISTS ? QUICK : stalled(3, Interference.PAUSES));
    assertAnswer(Outcome.INCONCLUSIVE, "The machine paused in 4 of 5 load tests", result);
    assertAnswer(Outcome.INCONCLUSIVE, "--slo 'p99<2300ms' and --slo 'p95<10ms' at 800/s", result);
  }

  @Test
  void shouldNotSayNoBeforeTheDelaysWereTried() {
    for (Interference cause : new Interference[] {Interference.PAUSES, null}) {
      for (long seconds : new long[] {60, 85}) {
        TuneResult result = tune(P99, seconds, 900 * MS, _ -> stalled(3, cause));
        assertAnswer(Outcome.INCONCLUSIVE, "no time to try fewer syncs", result);
      }
      assertEquals(Outcome.NOT_MET, tune(P99, 300, 900 * MS, _ -> stalled(3, cause)).outcome());
    }
  }

  @Test
  void shouldNotLeaveTheVerdictOpenForARivalThatFailedItsOnlyLoad() {
    VerifiedSetting missed = verified(Collections.nCopies(TimeBudget.MIN_BLOCKS, STALLED));
    assertEquals(missed, Tuner.best(List.of(missed, verified(List.of(STALLED))), _ -> false));
    assertEquals(
        Outcome.INCONCLUSIVE,
        Tuner.best(List.of(missed, verified(List.of(QUICK))), _ -> false).outcome());
  }

  @Test
  void shouldNotDropAPromisingRivalForOneDisturbedLoad() {
    VerifiedSetting missed = verified(Collections.nCopies(TimeBudget.MIN_BLOCKS, STALLED));
    VerifiedSetting rival = verified(List.of()).withLeftOut(List.of(STALLED.withDisturbed(true)));
    assertEquals(rival, Tuner.best(List.of(missed, rival), _ -> true));
    assertEquals(missed, Tuner.best(List.of(missed, rival), _ -> false));
  }

  private static VerifiedSetting verified(List<LoadTestResult> loads) {
    Requirement asked = Requirement.parse(P99);
    Candidate group =
        Candidates.of(asked, new Candidates.Facts(200_000, null, 4096), Optional.empty(), List.of())
            .likeliest();
    return new VerifiedSetting(
        new Finalist(group, 800), asked.bounds(), loads, List.of(), List.of(), List.of(), null);
  }

  @Test
  void shouldNotBlamePausesForASlowMedian() {
    TuneResult result = tune("p99<1ms,800/s", _ -> PAUSED);
    assertEquals(Outcome.NOT_MET, result.outcome());
    assertFalse(text(result).contains("The machine paused"), text(result));
  }

  @Test
  void shouldNotSayNoBecauseOfTheCompiler() {
    LoadTestResult slow = stalled(60, Interference.COMPILER);
    LoadTestResult missed =
        new LoadTestResult(
            0,
            800,
            slow.response(),
            "missed",
            false,
            Interference.COMPILER,
            null,
            Optional.empty(),
            Optional.empty(),
            /* lagged= */ false);
    assertAnswer(Outcome.INCONCLUSIVE, "JIT compilation may be the cause", tune(P99, _ -> slow));
    assertAnswer(
        Outcome.INCONCLUSIVE, "JIT compilation may be the cause", tune("800/s", _ -> missed));
    assertAnswer(Outcome.MET, "5 blocks", tune(P99, _ -> stalled(0, Interference.COMPILER)));
  }

  @Test
  void shouldNotMergeServiceTimesOrSkipATornFile(@TempDir Path run) throws Exception {
    RunDirectory results = RunDirectory.createAt(run, Redactor.none());
    Instant now = Instant.parse("2026-01-31T12:00:00Z");
    DurableFile.replace(
        run.resolve("whole.hlog"),
        HistogramFiles.log(
            List.of(
                new LatencyInterval(Timing.SERVICE, now, now.plusSeconds(1), QUICK.histogram()),
                new LatencyInterval(
                    Timing.RESPONSE, now, now.plusSeconds(1), STALLED.histogram()))));
    Files.writeString(run.resolve("torn.hlog"), "Tag=response,1");
    assertEquals(STALLED.response(), LoadTrials.responses(results, "whole").latency());
    assertThrows(ResultsException.class, () -> LoadTrials.responses(results, "torn"));
    assertNull(LoadTrials.responses(results, "absent"));
  }
}
