package org.ackmark.results.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.ackmark.results.Guarantee;
import org.ackmark.results.Latency;
import org.ackmark.results.Observation;
import org.ackmark.results.ResultsException;
import org.ackmark.results.RunStatus;
import org.ackmark.results.Samples;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.CrashOutcome;
import org.ackmark.results.crash.CrashResult;
import org.ackmark.results.crash.CrashRow;
import org.ackmark.results.crash.CrashSamples;
import org.ackmark.results.crash.CrashedLog;
import org.ackmark.results.files.RunDirectory;
import org.ackmark.results.json.Redactor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;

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
    Element section = page.byId("loss").orElseThrow();
    assertEquals(
        "With 64 writes in flight, p99 commit latency is 900 µs for commits that survive a power"
            + " loss (group), 15.0 µs with up to 20 ms of commits at risk (async)",
        heading(section));
    List<String> tooltips = ParsedPage.tooltips(section);
    assertTrue(tooltips.contains("sync: lost nothing, may lose nothing"), tooltips.toString());
    assertTrue(
        tooltips.contains("async: lost 18.0 ms, may lose 20 ms, 4 MiB"), tooltips.toString());
    assertTrue(
        section
            .getTextContent()
            .contains("Not shown because data loss was not measured: buffered."));
    assertTrue(section.getTextContent().contains("at least 24 recorded runs and 11,870 crash"));
    assertTrue(ParsedPage.cells(section).contains("18.0 ms"));
    assertEquals(List.of(), struck(page));
    assertTrue(page.words().contains("not measured"), "of buffered nothing is known");
  }

  /**
   * The same values as above, except for three lost records: group no longer competes with sync.
   */
  @Test
  void shouldStrikeOutWhatLosesMoreThanItPromises() {
    ParsedPage page =
        page(power(SYNC, CrashSamples.nothingLost(24)), power(GROUP, CrashSamples.lost(3, 2)));
    assertEquals(List.of("group", "group"), struck(page));
    String heading = heading(page.byId("ranking1").orElseThrow());
    assertFalse(heading.contains("group"), heading);
    String loss = heading(page.byId("loss").orElseThrow());
    assertFalse(loss.contains("group"), loss);
    Element costs = page.byId("pareto").orElseThrow();
    assertFalse(ParsedPage.cells(costs).contains("group"), "it is on no axis but that of losses");
    assertTrue(page.words().contains("guarantees no loss"));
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
    CrashedLog buffered = CrashSamples.log("buffered", Guarantee.PROCESS_CRASH);
    CrashResult.write(
        RunDirectory.reopen(path, Redactor.none()),
        List.of(
            CrashSamples.result(
                power(SYNC, CrashSamples.nothingLost(24)),
                power(buffered, CrashSamples.lost(9_000, 1_200)))));
    Element section = ParsedPage.of(path).byId("loss").orElseThrow();
    assertEquals(
        "With 1 writer, p99 commit latency is 12.0 µs with all unsynced commits at risk (buffered)",
        heading(section));
    assertTrue(
        section
            .getTextContent()
            .contains("Not shown because there are too few commits for a p99: sync."));
  }

  /** A run that crashed a driver has no other observations than what its commits cost. */
  @Test
  void shouldShowTheCostsOfARunOfCrashes() {
    RunDirectory directory = RunDirectory.createAt(folder.resolve("crashes"), Redactor.none());
    directory.write(Samples.run().ended(RunStatus.COMPLETE, null, Samples.START.plusSeconds(9)));
    CrashResult losses = CrashSamples.result(power(SYNC, CrashSamples.nothingLost(24)));
    CrashResult.write(directory, List.of(losses));
    ResultsException refused =
        assertThrows(ResultsException.class, () -> ParsedPage.of(directory.path()));
    assertTrue(refused.problem().contains("no performance measurements"), refused.problem());

    Observation cost = Samples.ok(Samples.point("sync", Guarantee.POWER_LOSS, 1), 0, 900, 360_000);
    CrashResult.write(directory, List.of(CrashSamples.costing(losses, cost)));
    Element section = ParsedPage.of(directory.path()).byId("loss").orElseThrow();
    assertEquals(
        "With 1 writer, p99 commit latency is 720 µs for commits that survive a power loss (sync)",
        heading(section));
  }

  @Test
  void shouldSayThatLossesWereNotMeasured() {
    ParsedPage page = page();
    assertTrue(page.byId("loss").isEmpty());
    assertTrue(page.words().contains("data loss is untested for these log versions"), page.words());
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

  private static List<String> struck(ParsedPage page) {
    return ParsedPage.within(page.byId("ranking1").orElseThrow(), "tr")
        .filter(row -> row.getAttribute("class").equals("struck"))
        .flatMap(row -> ParsedPage.within(row, "span"))
        .filter(span -> span.getAttribute("class").equals("name"))
        .map(Element::getTextContent)
        .toList();
  }

  private static String heading(Element section) {
    Element heading = ParsedPage.within(section, "h2").findFirst().orElseThrow();
    return ParsedPage.within(heading, "span")
        .filter(span -> !span.getAttribute("class").equals("kicker"))
        .findFirst()
        .orElseThrow()
        .getTextContent()
        .replace('\u00a0', ' ');
  }

  private static CrashRow power(CrashedLog log, CrashOutcome outcome) {
    return CrashRow.of(log, CrashClass.POWER, "ext4", outcome);
  }
}
