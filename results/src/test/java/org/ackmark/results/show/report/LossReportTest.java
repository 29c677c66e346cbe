package org.ackmark.results.show.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashSamples;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.Samples;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.Redactor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LossReportTest {
  private static final CrashedLog SYNC = CrashSamples.log("sync", Guarantee.POWER_LOSS);
  private static final CrashedLog GROUP = CrashSamples.log("group", Guarantee.POWER_LOSS);

  @TempDir Path folder;

  @Test
  void shouldSayWhatLosingLessCosts() {
    ParsedPage page =
        page(
            power(SYNC, CrashSamples.nothingLost(24)),
            power(GROUP, CrashSamples.nothingLost(24)),
            power(CrashSamples.async(), CrashSamples.lost(900, 18)));
    assertEquals("loss none", powerLoss(page, "group"));
    assertEquals("loss bounded", powerLoss(page, "async"));
    assertTrue(page.row("async").getTextContent().contains("20\u00a0ms"));
    assertEquals("loss untested", powerLoss(page, "buffered"));
    assertEquals(List.of(), page.rowsMarked("struck"));
  }

  /**
   * The same values as above, except for three lost records: group no longer competes with sync.
   */
  @Test
  void shouldStrikeOutWhatLosesMoreThanItPromises() {
    ParsedPage page =
        page(power(SYNC, CrashSamples.nothingLost(24)), power(GROUP, CrashSamples.lost(3, 2)));
    assertEquals(List.of("group"), page.rowsMarked("struck"));
    assertEquals("loss broken", powerLoss(page, "group"));
    assertFalse(page.rowsMarked("picked").contains("group"));
    assertFalse(ParsedPage.cells(page.byId("costs").orElseThrow()).contains("group"));
  }

  /** On a slow disk the safest log has the fewest commits; it must not seem forgotten. */
  @Test
  void shouldNameLogsWithTooFewCommitsForAP99() {
    Path path =
        SampleRun.at(folder.resolve("run"))
            .commit("buffered", Guarantee.PROCESS_CRASH, 1, 0, 910_000, 4_000, 0)
            .add(
                Samples.observation(SampleRun.point("sync", Guarantee.POWER_LOSS, 1), 0)
                    .cost(Samples.cost(90, 1))
                    .latency(new Latency(9_000_000L, null, null, 20_000_000L, "90 values"))
                    .ok())
            .written(RunStatus.COMPLETE, null);

    ParsedPage page = ParsedPage.of(path);

    assertTrue(page.row("sync").getTextContent().contains("9.00 ms"));
    assertTrue(page.unfolded().contains("too few commits for a p99"));
  }

  /** A run that crashed a driver has no other observations than what its commits cost. */
  @Test
  void shouldShowTheCostsOfARunOfCrashes() {
    RunDirectory directory = RunDirectory.createAt(folder.resolve("crashes"), Redactor.none());
    directory.write(Samples.run().ended(RunStatus.COMPLETE, null, Samples.START.plusSeconds(9)));
    CrashResult losses = CrashSamples.result(power(SYNC, CrashSamples.nothingLost(24)));
    CrashResult.write(directory, List.of(losses));
    ParsedPage uncosted = ParsedPage.of(directory.path());
    assertTrue(ParsedPage.cells(uncosted.byId("tried").orElseThrow()).contains("none"));
    assertFalse(uncosted.words().contains("commits/s"));

    Observation cost = Samples.ok(Samples.point("sync", Guarantee.POWER_LOSS, 1), 0, 900, 360_000);
    CrashResult.write(directory, List.of(CrashSamples.costing(losses, cost)));
    assertTrue(ParsedPage.of(directory.path()).row("sync").getTextContent().contains("720 µs"));
  }

  @Test
  void shouldSayThatLossesWereNotMeasured() {
    assertEquals("loss untested", powerLoss(page(), "group"));
  }

  private static String powerLoss(ParsedPage page, String log) {
    return ParsedPage.within(page.row(log), "td").toList().get(3).getAttribute("class");
  }

  private ParsedPage page(CrashRow... rows) {
    SampleRun run = SampleRun.at(folder.resolve("run"));
    for (int block = 0; block < 2; block++) {
      run.commit("sync", Guarantee.POWER_LOSS, 1, block, 2_700, 350_000, 1)
          .commit("sync", Guarantee.POWER_LOSS, 64, block, 2_800, 9_000_000, 1)
          .commit("group", Guarantee.POWER_LOSS, 1, block, 2_600, 360_000, 1)
          .commit("group", Guarantee.POWER_LOSS, 64, block, 90_000, 300_000, 0.02)
          .commit("async", Guarantee.PROCESS_CRASH, 64, block, 900_000, 5_000, 0)
          .commit("buffered", Guarantee.PROCESS_CRASH, 64, block, 910_000, 4_000, 0);
    }
    Path path = run.written(RunStatus.COMPLETE, null);
    if (rows.length > 0) {
      CrashResult.write(
          RunDirectory.reopen(path, Redactor.none()), List.of(CrashSamples.result(rows)));
    }
    return ParsedPage.of(path);
  }

  private static CrashRow power(CrashedLog log, CrashOutcome outcome) {
    return CrashRow.of(log, CrashClass.POWER, "ext4", outcome);
  }
}
