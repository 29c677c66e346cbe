package org.ackmark.results.judge.gate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.results.judge.answer.ThirdPartyComparison;
import org.ackmark.results.judge.compare.ChangeKind;
import org.ackmark.results.judge.compare.Effect;
import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.judge.crash.Coverage;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashSamples;
import org.ackmark.results.judge.verdict.CountedSyncs;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ObservationBuilder;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Samples;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.show.gate.Annotations;
import org.ackmark.results.show.gate.JUnitReport;
import org.ackmark.results.show.gate.StepSummary;
import org.ackmark.results.show.table.LoadTable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GuaranteeCheckTest {
  private static final Effect FASTER =
      ComparisonSamples.effect("journal", 5163, ChangeKind.IMPROVED);
  private static final Observation UNCOUNTED = journal(Guarantee.POWER_LOSS, 64).ok();
  private static final Coverage BOTH = new Coverage(9, 9, 64, 1024, 3, 1 << 20);
  private static final Observation SYNCED = counted(64, 0.5, 1);

  @ParameterizedTest
  @CsvSource({
    "1, 1, 1, IMPROVED",
    "1, 2, 1, IMPROVED", // a journal's flush in addition
    "64, 0.015625, 1, IMPROVED", // perfect batching
    "64, 0.0155, 0.97, IMPROVED", // a request was counted late
    "1, 0, 0, BROKEN",
    "1, 0.5, 1, BROKEN",
    "64, 0.0078, 1, BROKEN", // skips syncs only under load
    "64, 0.024, 0.6, BROKEN" // a fast timer, which looks like batching under load
  })
  void shouldFailALogThatAcknowledgesMoreThanItsSyncsCover(
      int writers, double syncsPerCommit, double loneShare, Outcome expected) {
    assertEquals(expected, gate(counted(writers, syncsPerCommit, loneShare)).outcome());
  }

  @Test
  void shouldFailIfOnlyOneBlockLacksSyncs() {
    GuaranteeCheck check =
        new GuaranteeCheck(
            List.of(SYNCED, counted(64, 0, 0), SYNCED), List.of(), List.of(), List.of());
    assertInstanceOf(Verdict.Failed.class, check.verdict().orElseThrow());
  }

  @Test
  void shouldFailALossInACrashAlthoughTheCountsSuffice() {
    GateResult result = gate(SYNCED, row(CrashClass.POWER, CrashSamples.lost(3, 1)));
    assertEquals(Outcome.BROKEN, result.outcome());
    assertTrue(result.sentence().startsWith("journal: power lost on ext4: lost"), result::sentence);
  }

  @Test
  void shouldShowNoSpeedOfALogThatLosesData() {
    GateResult result = gate(counted(64, 0, 0));
    String summary = StepSummary.render(result, StepSummary.MAX_BYTES);
    assertTrue(summary.startsWith("## Ackmark: BROKEN\n\njournal: it guarantees"), summary);
    assertFalse(summary.contains("5163") || summary.contains("IMPROVED"), summary);
    assertNull(result.comparisons().getFirst().verdict());
    assertTrue(JUnitReport.render(result).contains("<error type=\"broken\""));
    assertTrue(Annotations.render(result).startsWith("::error title=Ackmark%3A broken::"));
  }

  @Test
  void shouldFailABrokenGuaranteeWithoutABaseline() {
    Verdict lost = check(counted(1, 0, 0)).orElseThrow();
    assertEquals(Outcome.BROKEN, ComparisonSamples.unable("no baseline").with(lost).outcome());
  }

  /** The example's CI script looks for these words. */
  @Test
  void shouldNameAnUnjudgedGuaranteeWithAndWithoutABaseline() {
    GateResult first = ComparisonSamples.unable("no baseline").with(check(UNCOUNTED).orElseThrow());
    for (GateResult result : List.of(first, gate(UNCOUNTED))) {
      String summary = StepSummary.render(result, StepSummary.MAX_BYTES);
      assertTrue(summary.contains("guarantee inconclusive"), summary);
    }
  }

  @Test
  void shouldNotPassWithoutCountsUnlessAPowerLossWasTested() {
    CrashOutcome kept = CrashSamples.nothingLost(5);
    assertEquals(Outcome.INCONCLUSIVE, gate(UNCOUNTED).outcome());
    assertTrue(gate(UNCOUNTED).sentence().contains("--crashes"));
    assertEquals(Outcome.INCONCLUSIVE, gate(UNCOUNTED, row(CrashClass.KILL, kept)).outcome());
    assertEquals(Outcome.IMPROVED, gate(UNCOUNTED, row(CrashClass.POWER, kept)).outcome());
  }

  @Test
  void shouldNotPassIfTheSuppliedCrashTestHasNoVerdict() {
    CrashRow oneRun = row(CrashClass.POWER, CrashSamples.nothingLost(1));
    CrashRow kernel = row(CrashClass.KERNEL, CrashSamples.nothingLost(5));
    assertEquals(Outcome.INCONCLUSIVE, gate(SYNCED, oneRun).outcome());
    assertEquals(Outcome.INCONCLUSIVE, gate(SYNCED, oneRun, kernel).outcome());
  }

  @ParameterizedTest
  @CsvSource({"1, false", "8, true"})
  void shouldJudgeADriverByTheOperationsThatItHadInFlight(int inFlight, boolean passed) {
    Observation driver =
        Samples.observation(Samples.point("driver", Guarantee.POWER_LOSS, 1), 0)
            .cost(Samples.cost(40_000, 1))
            .metric(CountedSyncs.MAX_IN_FLIGHT, inFlight)
            .metric(Metric.DEVICE_SYNCS_PER_COMMIT, 0.125)
            .ok();
    assertEquals(passed, check(driver).orElseThrow().passed());
  }

  @Test
  void shouldSayWhatWasNotTested() {
    assertEquals(
        "syncs counted, power loss not tested: the kernel counted enough syncs for the commits of"
            + " journal",
        check(SYNCED).orElseThrow().sentence());
    assertEquals(
        "the kernel counted enough syncs for the commits of journal; journal passed 11,870 crash"
            + " states (power) with blocking commits and callbacks, 64 in flight, records up to 1"
            + " KiB, 3 rolls",
        check(SYNCED, row(CrashClass.POWER, CrashSamples.nothingLost(5))).orElseThrow().sentence());
  }

  @Test
  void shouldNotSayPassedWithoutAPowerCut() {
    CrashRow kills = row(CrashClass.KILL, CrashSamples.nothingLost(5));
    for (GateResult result : List.of(gate(SYNCED), gate(SYNCED, kills))) {
      assertEquals(Outcome.IMPROVED, result.outcome());
      for (String text : outputs(result)) {
        assertTrue(text.contains("syncs counted, power loss not tested"), text);
        assertFalse(text.contains("guarantee passed"), text);
      }
    }
    for (String text : outputs(gate(SYNCED, covering(BOTH)))) {
      assertTrue(text.contains("guarantee passed") && text.contains("3 rolls"), text);
    }
    GuaranteeCheck killed =
        new GuaranteeCheck(
            List.of(journal(Guarantee.PROCESS_CRASH, 64).ok()),
            List.of(kills),
            List.of(),
            List.of());
    assertTrue(
        killed
            .verdict()
            .orElseThrow()
            .sentence()
            .startsWith("kills tested, power loss not tested"));
  }

  @Test
  void shouldNotLetOneWayOfAcknowledgingVouchForTheOther() {
    CrashRow blocking = covering(new Coverage(9, 0, 64, 1024, 3, 1));
    CrashRow callbacks = covering(new Coverage(0, 9, 64, 1024, 3, 1));

    assertPartial(gate(SYNCED, blocking), "saw no callbacks");
    assertPartial(gate(counted(1, 1, 1), callbacks), "saw no blocking commits");
    assertEquals(Outcome.INCONCLUSIVE, gate(UNCOUNTED, blocking).outcome());
    assertEquals(Outcome.IMPROVED, gate(UNCOUNTED, blocking, callbacks).outcome());
  }

  @Test
  void shouldNotLetALogVouchForItsStore() {
    Point puts =
        new Point(
            "store-put",
            "journal",
            Guarantee.POWER_LOSS,
            1,
            ThreadKind.PLATFORM,
            256,
            SYNCED.point().params());
    Observation store =
        Samples.observation(puts, 0)
            .knobs(SYNCED.knobs())
            .cost(SYNCED.cost())
            .metric(Metric.DEVICE_SYNCS_PER_COMMIT, 1.0)
            .ok();
    assertPartial(gate(store, covering(BOTH)), "not its store");
  }

  @Test
  void shouldNotClaimMoreInALoadTableThanTheGate() {
    Observation lucky =
        journal(Guarantee.POWER_LOSS, 64)
            .metric(Metric.DEVICE_SYNCS_PER_COMMIT, 1.0)
            .metric(Metric.OWN_SYNCS, 1.0)
            .ok();
    Observation other =
        journal(Guarantee.POWER_LOSS, 64)
            .metric(Metric.DEVICE_SYNCS_PER_COMMIT, 1.0)
            .metric(Metric.OWN_SYNCS, 0.0)
            .ok();
    assertTrue(new LoadTable(List.of(lucky)).promise().endsWith("power loss not tested)"));
    assertTrue(new LoadTable(List.of(lucky, other, other)).promise().endsWith("not counted)"));
  }

  private static void assertPartial(GateResult result, String remark) {
    String text = outputs(result).getLast();
    assertEquals(Outcome.IMPROVED, result.outcome());
    assertTrue(
        text.startsWith("syncs counted, power loss not tested") && text.contains(remark), text);
  }

  @Test
  void shouldLetAReleasedTestVouchOnlyForOneBlockingWriter() {
    CrashRow old = covering(null);
    CrashRow lost = CrashRow.of(old.log(), CrashClass.POWER, "ext4", CrashSamples.lost(3, 1));
    String unasked =
        new GuaranteeCheck(List.of(SYNCED), List.of(), List.of(old), List.of())
            .verdict()
            .orElseThrow()
            .sentence();

    assertEquals(Outcome.IMPROVED, gate(counted(1, 1, 1), old).outcome());
    assertPartial(gate(SYNCED, old), "run sudo ackmark crash");
    assertEquals(Outcome.INCONCLUSIVE, gate(UNCOUNTED, old).outcome());
    assertTrue(gate(UNCOUNTED, old).sentence().contains("older Ackmark"));
    assertEquals(Outcome.BROKEN, gate(SYNCED, lost).outcome());
    assertTrue(
        unasked.matches("syncs counted, .*run sudo ackmark crash on this log again"), unasked);
  }

  @Test
  void shouldNameAHeavierMeasurementWithoutFailingIt() {
    Verdict verdict =
        check(SYNCED, covering(new Coverage(9, 9, 8, 128, 0, 200 << 20))).orElseThrow();

    assertTrue(verdict.passed());
    assertTrue(
        verdict
            .sentence()
            .endsWith(
                "no roll to a new file was seen in 200 MiB; it was measured with up to 64 in flight"
                    + " (crash-tested with 8) and records of 256 B (crash-tested with 128 B)"),
        verdict::sentence);
  }

  @Test
  void shouldClaimNothingAboutAReleasedRunOfABuiltInLog() {
    Observation old = Samples.ok(Samples.group(), 0, 1_000, 1_000);
    assertEquals(Optional.empty(), check(old));
  }

  private static GateResult gate(Observation observation, CrashRow... supplied) {
    return ComparisonSamples.result(ComparisonSamples.comparison(ChangeKind.IMPROVED, FASTER))
        .with(check(observation, supplied).orElseThrow());
  }

  private static Optional<Verdict> check(Observation observation, CrashRow... supplied) {
    return new GuaranteeCheck(List.of(observation), List.of(supplied), List.of(), List.of())
        .verdict();
  }

  private static CrashRow row(CrashClass crash, CrashOutcome outcome) {
    return CrashRow.of(
        CrashSamples.log("journal", Guarantee.POWER_LOSS),
        crash,
        "ext4",
        outcome.withCoverage(BOTH));
  }

  private static CrashRow covering(Coverage coverage) {
    CrashRow row = row(CrashClass.POWER, CrashSamples.nothingLost(5));
    return row.withOutcome(row.outcome().withCoverage(coverage));
  }

  private static List<String> outputs(GateResult result) {
    return List.of(
        StepSummary.render(result, StepSummary.MAX_BYTES),
        JUnitReport.render(result),
        Annotations.render(result),
        result.comparisons().getFirst().guarantee().about("guarantee"));
  }

  private static Observation counted(int writers, double syncsPerCommit, double loneShare) {
    return journal(Guarantee.POWER_LOSS, writers)
        .metric(Metric.DEVICE_SYNCS_PER_COMMIT, syncsPerCommit)
        .metric(Metric.LONE_SYNCED_SHARE, loneShare)
        .ok();
  }

  private static ObservationBuilder journal(Guarantee guarantee, int writers) {
    return Samples.observation(Samples.point("journal", guarantee, writers), 0)
        .knobs(Parameters.of(Map.of(ThirdPartyComparison.RIVAL, true)))
        .cost(Samples.cost(40_000, 1));
  }

  @Test
  void shouldListAKnownFlawAndPassOnlyIfItLeavesStatesToJudge() {
    CrashRow known =
        row(CrashClass.POWER, CrashSamples.lost(3, 1)).withKnownFlaws(List.of("power:torn-tail"));
    GateResult result = gate(SYNCED, known);
    assertEquals(Outcome.IMPROVED, result.outcome());
    for (String text : outputs(result)) {
      assertTrue(text.contains("power:torn-tail") && !text.contains("guarantee passed"), text);
    }
    assertEquals(
        Outcome.BROKEN,
        gate(SYNCED, known, row(CrashClass.KILL, CrashSamples.lost(3, 1))).outcome());
    assertEquals(
        Outcome.INCONCLUSIVE,
        gate(SYNCED, known.lacking(Optional.of(new Gap("cut short", "repeat")))).outcome());
    assertEquals(
        Outcome.INCONCLUSIVE,
        gate(SYNCED, known.withOutcome(known.outcome().withStatesLosing(12_399))).outcome());
  }
}
