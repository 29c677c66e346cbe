package org.ackmark.bench.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.results.judge.crash.CrashArchive;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.crash.LogInRun;
import org.ackmark.results.judge.crash.Losses;
import org.ackmark.results.judge.crash.MeasuredLoad;
import org.ackmark.results.judge.crash.ReplicaLoss;
import org.ackmark.results.judge.crash.ReplicaLoss.Fate;
import org.ackmark.results.judge.crash.Spread;
import org.ackmark.results.judge.tune.KnobCurve;
import org.ackmark.results.judge.tune.TuneResult;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.SyncDoubts;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Finding.Severity;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.show.table.TuneText;
import org.ackmark.results.show.table.TuneWords;
import org.ackmark.results.text.TableStyle;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;

/** Checks the text of the answer for logs whose response times are known. */
class TuneRecordsTest {
  private static final long BUDGET_NS = 300_000_000_000L;

  private static TuneResult tune(String requirement, SimulatedTrials trials) {
    return tune(requirement, trials, Optional.empty());
  }

  private static TuneResult tune(
      String requirement, SimulatedTrials trials, Optional<WalOptions> inUse) {
    return tune(requirement, trials, inUse, TuneRecordsTest::crashTested, SyncDoubts.NONE);
  }

  private static TuneResult tune(
      String requirement,
      SimulatedTrials trials,
      Optional<WalOptions> inUse,
      Function<TuningResult, CrashTests> losses,
      SyncDoubts syncs) {
    Requirement asked = Requirement.parse(requirement);
    Candidates.Facts facts = new Candidates.Facts(200_000, null, 4096, Optional.empty(), true);
    Candidates candidates = Candidates.of(asked, facts, inUse, List.of());
    TuningResult tuning = trials.tune(candidates, BUDGET_NS, Map.of());
    return new TuneRecords(
            candidates.space(),
            new TimeBudget(asked, BUDGET_NS, Scenario.PLAIN),
            losses.apply(tuning))
        .of(tuning, syncs);
  }

  /** Returns a simulation in which the best setting lost nothing. */
  static CrashTests crashTested(TuningResult tuning) {
    return crashTested(tuning, 800);
  }

  private static CrashTests crashTested(TuningResult tuning, int states) {
    var best = tuning.best().candidate().log();
    CrashedLog log = best.crashedLog().orElseThrow();
    CrashArchive archive =
        new CrashArchive(losses(log, new Spread(0, 0, 0), states).results(), List.of());
    return new CrashTests(
        new Losses(archive.of(List.of(new LogInRun(best.name(), log, "ext4")))),
        null,
        CrashTests.NONE.loads());
  }

  @Test
  void shouldRecommendNothingWithoutACrashTestAndDurableSyncs() {
    SyncDoubts fine = SyncDoubts.NONE;
    SyncDoubts unknown =
        new SyncDoubts(Optional.empty(), Optional.of(new Gap("NFS", "use a disk")));
    assertEquals(Outcome.MET, outcome("20k/s", it -> crashTested(it, 30), fine));
    assertEquals(Outcome.INCONCLUSIVE, outcome("20k/s", it -> crashTested(it, 29), fine));
    assertEquals(Outcome.INCONCLUSIVE, outcome("20k/s", _ -> CrashTests.NONE, fine));
    assertEquals(Outcome.INCONCLUSIVE, outcome("20k/s", it -> crashTested(it, 30), unknown));
    assertEquals(Outcome.MET, outcome("20k/s,survive process", it -> crashTested(it, 30), unknown));
  }

  @Test
  void shouldNotTakeATestOfTheBareLogForOneOfItsStore() {
    assertEquals(Outcome.MET, ofStore(Fate.BACK, 12, null));
    assertEquals(Outcome.INCONCLUSIVE, ofStore(Fate.BACK, 11, null));
    assertEquals(Outcome.INCONCLUSIVE, ofStore(Fate.KILLED, 12, null));
    assertNotEquals(Outcome.MET, ofStore(Fate.BACK, 12, "it lost puts"));
  }

  @Test
  void shouldClaimNothingIfTheTimeAllowedOnlyOneBlock() {
    Requirement asked = Requirement.parse("p99<1h,2000/s");
    Candidates all =
        Candidates.of(asked, new Candidates.Facts(0, null, 64), Optional.empty(), List.of());
    TuningResult whole =
        new SimulatedTrials(1, 0).log(Variant.GROUP, 1_000_000).tune(all, BUDGET_NS, Map.of());
    VerifiedSetting once = whole.best().withBlocks(whole.best().blocks().subList(0, 1));
    TuningResult cut =
        new TuningResult(
            once,
            Optional.empty(),
            List.of(),
            Optional.empty(),
            whole.unverifiedRate(),
            whole.trials());
    TuneRecords records =
        new TuneRecords(
            all.space(), new TimeBudget(asked, BUDGET_NS, Scenario.PLAIN), crashTested(whole));

    TuneResult result = records.of(cut, SyncDoubts.NONE);

    assertEquals(Outcome.INCONCLUSIVE, result.outcome());
    assertTrue(result.settle().startsWith("The time limit allowed only 1 of 5"), result.settle());
    assertEquals(Outcome.MET, records.of(whole, SyncDoubts.NONE).outcome());
  }

  private static Outcome ofStore(Fate fate, int crashes, String violation) {
    ReplicaLoss.Log log = new ReplicaLoss.Log("group", 1, 1, "SYNCED");
    ReplicaLoss store =
        new ReplicaLoss(
            log, true, List.of(0), fate, 1, crashes, 0, null, null, null, false, violation, null);
    return outcome(
        "20k/s",
        it -> new CrashTests(crashTested(it).logs(), List.of(store), CrashTests.NONE.loads()),
        SyncDoubts.NONE);
  }

  private static Outcome outcome(
      String requirement, Function<TuningResult, CrashTests> losses, SyncDoubts syncs) {
    SimulatedTrials trials = new SimulatedTrials(1, 0).log(Variant.GROUP, 1_000_000);
    return tune(requirement, trials, Optional.empty(), losses, syncs).outcome();
  }

  private static String text(TuneResult result) {
    return TuneText.document(result).render(TableStyle.plain().withWidth(2_000));
  }

  @Test
  void shouldNameTheSiblingsOfACurveThatBeginsWithoutADelay() {
    SimulatedTrials trials =
        new SimulatedTrials(1, 0)
            .model(it -> it.groupSiblings() == 0 ? 500_000.0 + it.groupDelayNs() : 14e6);
    String title = tune("p99<5ms,20k/s", trials).curves().getFirst().setting();
    assertTrue(title.contains("siblings 0"), title);
  }

  @Test
  void shouldNotSuggestLosingDataForNoGain() {
    SimulatedTrials trials =
        new SimulatedTrials(1, 0).log(Variant.GROUP, 700_000).log(Variant.ASYNC, 680_000);
    TuneResult result = tune("p99<2ms,20k/s", trials);
    assertTrue(result.looser().isPresent());
    assertFalse(text(result).contains("If you can accept"), text(result));
  }

  @Test
  void shouldAnswerWithSettingSpreadMarginAndLoss() {
    SimulatedTrials trials =
        new SimulatedTrials(1, 0)
            .log(Variant.MMAP_GROUP, 1_000_000)
            .log(Variant.GROUP, 1_500_000)
            .log(Variant.ASYNC, 40_000);
    TuneResult result = tune("p99<2ms,20k/s", trials);
    String text = text(result);
    assertTrue(
        text.startsWith(
            "Use mmap-group: p99 1.00 ms at 20,000/s (1.00 ms to 1.00 ms in "
                + result.best().blocks()
                + " blocks), with the upper confidence bound 50 % below the limit of p99<2ms; when"
                + " the power fails it loses nothing (simulated: lost nothing in 800 crash"
                + " states)."),
        text);
    assertTrue(
        text.contains(
            "If you can accept losing 20 ms and 4 MiB, consider async: its p99 was about 40.0 µs in"
                + " one short trial"),
        text);
    assertTrue(text.contains("), runner-up "), text);
    assertTrue(text.contains("slower in the search: p99 50.0 ms"), text);
    assertTrue(text.contains("may lose any number of writes when the power fails"), text);
    assertEquals(WalOptions.of(Variant.MMAP_GROUP), WalOptions.of(result.best().options()));
  }

  @Test
  void shouldNotHideTheP99ByWhichTheRunnerUpLost() {
    SimulatedTrials trials =
        new SimulatedTrials(1, 0).log(Variant.GROUP, 1_000_000).log(Variant.MMAP_GROUP, 1_100_000);
    String text = text(tune("p95<990us,20k/s", trials));
    assertTrue(text.contains("a p99 of 1.00 ms, the runner-up's 1.10 ms."), text);
  }

  @Test
  void shouldNotJudgeAP95ByTheP99() {
    TuneResult met =
        tune("p95<990us,20k/s", new SimulatedTrials(1, 0).log(Variant.GROUP, 1_000_000));
    assertTrue(text(met).startsWith("Use group: p95 750 µs at 20,000/s (750 µs to"), text(met));
    assertTrue(text(met).contains("The p99 of group is 1.00 ms."), text(met));
    TuneResult missed =
        tune("p95<600us,20k/s", new SimulatedTrials(1, 0).log(Variant.GROUP, 1_000_000));
    assertTrue(text(missed).startsWith("No setting meets p95<600us"), text(missed));
  }

  @Test
  void shouldNotCallALossOfPowerTheLossOfAKilledProcess() {
    SimulatedTrials trials = new SimulatedTrials(7, 0).log(Variant.ASYNC, 1_000_000);
    Losses losses =
        losses(TestedLog.of(WalOptions.of(Variant.ASYNC)).log(), new Spread(0, 10, 70), 800);
    String killed =
        tune(
                "20k/s,survive process",
                trials,
                Optional.empty(),
                _ -> new CrashTests(losses, null, CrashTests.NONE.loads()),
                SyncDoubts.NONE)
            .best()
            .lossKnown();
    assertEquals("promised", killed);
    String cut =
        tune(
                "20k/s,lose 50ms",
                trials,
                Optional.empty(),
                _ -> new CrashTests(losses, null, CrashTests.NONE.loads()),
                SyncDoubts.NONE)
            .best()
            .lossKnown();
    assertTrue(cut.startsWith("simulated: lost no more than"), cut);
  }

  /** Returns the losses of a variant in simulated power cuts. */
  private static Losses losses(CrashedLog log, Spread lost, int states) {
    Instant now = Instant.parse("2026-01-31T12:00:00Z");
    CrashOutcome outcome =
        new CrashOutcome(
            3,
            900,
            states,
            new Spread(500, 500, 500),
            lost.max() == 0 ? 0 : 30,
            lost,
            lost,
            null,
            null,
            0,
            0,
            0,
            0,
            0L,
            0L,
            lost,
            null,
            CrashOutcome.METHOD_VERSION,
            null);
    CrashRow row = CrashRow.of(log, CrashClass.SIMULATED, "posix-worst", outcome);
    Run run =
        Run.started(
            "crash",
            1,
            "0.1.0",
            "any",
            JsonNodeFactory.instance.objectNode(),
            1,
            List.of(),
            null,
            now);
    return new Losses(
        List.of(
            CrashResult.of(
                run,
                "Linux 6.18",
                now,
                Parameters.none(),
                List.of(row),
                List.of(),
                List.of(),
                List.of())));
  }

  @Test
  void shouldPromiseNothingWhereSyncsDoNotReachTheDevice() {
    List<Finding> ignored =
        List.of(new Finding("D14", Severity.WARNING, "syncs end early", "0 flushes", "mount it"));
    for (String possible : List.of("20k/s,survive kernel", "20k/s,survive process")) {
      TuneSession.requireDurableSyncs(Requirement.parse(possible), ignored);
    }
    TuneSession.requireDurableSyncs(Requirement.parse("20k/s"), List.of());
    for (String impossible : List.of("20k/s", "20k/s,lose 10ms")) {
      Requirement asked = Requirement.parse(impossible);
      UsageException e =
          assertThrows(UsageException.class, () -> TuneSession.requireDurableSyncs(asked, ignored));
      assertTrue(e.getMessage().contains("0 flushes"), e.getMessage());
    }
  }

  @Test
  void shouldSayThatNothingNeedsToChange() {
    SimulatedTrials trials = new SimulatedTrials(6, 0).log(Variant.MMAP_GROUP, 1_000_000);
    WalOptions inUse = WalOptions.of(Variant.MMAP_GROUP);
    String text = text(tune("p99<2ms,20k/s", trials, Optional.of(inUse)));
    assertTrue(text.startsWith("Keep the setting in use, mmap-group: p99 1.00 ms"), text);
  }

  @Test
  void shouldSayThatNothingMeetsItAndWhatComesNearest() {
    SimulatedTrials trials = new SimulatedTrials(2, 0).log(Variant.GROUP, 1_000_000);
    TuneResult result = tune("p99<100us,20k/s,lose 1ms", trials);
    assertEquals(Outcome.NOT_MET, result.outcome());
    String text = text(result);
    assertTrue(
        text.startsWith(
            "No setting meets p99<100us at 20,000/s and loses at most 1 ms when the power fails"
                + " here; group comes nearest: p99 1.00 ms"),
        text);
  }

  @Test
  void shouldSayHowManyBlocksWouldDecide() {
    SimulatedTrials trials = new SimulatedTrials(3, 0.3).log(Variant.GROUP, 1_950_000);
    TuneResult result = tune("p99<2ms,20k/s", trials);
    assertEquals(Outcome.INCONCLUSIVE, result.outcome());
    assertTrue(
        result
            .settle()
            .matches(
                "A verdict needs about \\d+ verification rounds\\. Use --time \\d+m\\.|The result"
                    + " is too close.*"));
    assertTrue(
        text(result)
            .startsWith(
                "Inconclusive: the tests did not show that a setting meets p99<2ms at"
                    + " 20,000/s"));
  }

  @Test
  void shouldAskForAQuietMachineWhereItWasDisturbed() {
    SimulatedTrials trials =
        new SimulatedTrials(4, 0).log(Variant.GROUP, 3_000_000).disturbed(_ -> true);
    TuneResult result = tune("p99<2ms,20k/s", trials);
    assertTrue(result.settle().endsWith("Try again when it is idle."), result.settle());
    assertFalse(text(result).contains("null"), text(result));
  }

  @Test
  void shouldRecordTheCurveThroughTheChoice() {
    SimulatedTrials trials =
        new SimulatedTrials(8, 0).model(o -> 1e6 + 2 * Math.abs(o.groupDelayNs() - 800_000));
    TuneResult result = tune("p99<5ms,20k/s", trials);
    KnobCurve curve = result.curves().getFirst();
    assertEquals(List.of("maxDelay", "group"), List.of(curve.knob(), curve.setting()));
    assertEquals(2_600_000, curve.points().getFirst().p99Ns());
    assertEquals(
        List.of("800us"),
        curve.points().stream()
            .filter(KnobCurve.Point::chosen)
            .map(KnobCurve.Point::label)
            .toList());
    assertTrue(text(result).contains("p99 of group by maxDelay: 2.60 ms at 0, "), text(result));
    assertTrue(text(result).contains("Not searched: preallocation ("), text(result));
  }

  @Test
  void shouldFitATerminalOfEightyColumns() {
    SimulatedTrials trials = new SimulatedTrials(5, 0.1).log(Variant.GROUP, 1_000_000);
    TuneText.document(tune("p99<2ms,20k/s,lose 10ms", trials))
        .render(TableStyle.plain().withWidth(80))
        .lines()
        .forEach(line -> assertTrue(line.length() <= 80, line));
  }

  @Test
  void shouldNotLeaveABoundedPercentileOutOfTheAnswer() {
    SimulatedTrials trials = new SimulatedTrials(1, 0).log(Variant.GROUP, 1_000_000);
    TuneResult result = tune("p50<2ms,p99<3ms,20k/s", trials);
    String times = "p50 500 µs (500 µs to 500 µs) and p99 1.00 ms (1.00 ms to 1.00 ms)";
    assertTrue(text(result).startsWith("Use group: " + times + " at 20,000/s in "), text(result));
    assertEquals(
        "group meets the requirement, with a p50 of 500 µs and a p99 of 1.00 ms",
        new TuneWords(result).headline());
  }

  @Test
  void shouldNotRecommendCallbacksThatNoCrashTestHasTried() throws Exception {
    for (ThreadKind threads : List.of(ThreadKind.PLATFORM, ThreadKind.CALLBACKS)) {
      MeasuredLoad load = new MeasuredLoad(true, threads, 1, 256);
      assertEquals(
          threads.blocks() ? Outcome.MET : Outcome.INCONCLUSIVE,
          outcome(
              "20k/s",
              it -> new CrashTests(crashTested(it).logs(), null, _ -> load),
              SyncDoubts.NONE));
    }
  }

  @Test
  void shouldRecommendNothingUnlessOneLoadSentTheLargestSize() {
    Requirement asked = Requirement.parse("max<1h,2000/s");
    Candidates all =
        Candidates.of(asked, new Candidates.Facts(0, null, 64), Optional.empty(), List.of());
    TuningResult whole =
        new SimulatedTrials(1, 0).log(Variant.GROUP, 1_000_000).tune(all, BUDGET_NS, Map.of());
    List<LoadTestResult> blocks = new ArrayList<>(whole.best().blocks());
    for (int left = blocks.size() - 1; left >= 0; left--) {
      blocks.set(left, blocks.get(left).withUnsentSize(Optional.of(new Gap("unsent", "wait"))));
      VerifiedSetting best = whole.best().withBlocks(blocks);
      assertEquals(
          left > 0, TuneEvidence.judged(best, asked, crashTested(whole), SyncDoubts.NONE).passed());
    }
  }

  @Test
  void shouldNotDenyAnObjectiveThatSeparateHostsMayMeet() {
    Requirement asked = Requirement.parse("p99<100us,2000/s");
    Candidates all =
        Candidates.of(asked, new Candidates.Facts(0, null, 64), Optional.empty(), List.of());
    TuningResult missed =
        new SimulatedTrials(1, 0).log(Variant.GROUP, 1_000_000).tune(all, BUDGET_NS, Map.of());
    TuneRecords records =
        new TuneRecords(
            all.space(), new TimeBudget(asked, BUDGET_NS, Scenario.PLAIN), crashTested(missed));
    assertEquals(Outcome.NOT_MET, records.of(missed, SyncDoubts.NONE).outcome());
    List<LoadTestResult> shared =
        missed.best().blocks().stream().map(it -> it.withSharing(Optional.of("one disk"))).toList();
    TuneResult result =
        records.of(
            new TuningResult(
                missed.best().withBlocks(shared),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                missed.unverifiedRate(),
                missed.trials()),
            SyncDoubts.NONE);
    assertEquals(Outcome.INCONCLUSIVE, result.outcome());
    assertTrue(result.settle().contains("share one disk") && result.settle().contains("--ssh"));
  }
}
