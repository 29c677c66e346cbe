package org.ackmark.results.show.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ackmark.results.model.ObservationBuilder;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Samples;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;

/** Tests the report on quorums: predictions, and the effect of a fault. */
class QuorumReportTest {
  private static final Pattern TIME = Pattern.compile("[\\d.,]+ (ns|µs|ms)");

  @TempDir Path folder;

  private QuorumRun run() {
    return QuorumRun.at(folder.resolve("run"));
  }

  private static ObservationBuilder processes(QuorumRun run, int n, int w, long p50Ns) {
    return run.measured(QuorumRun.point("processes", n, w, "SYNCED", null), p50Ns, 20_000);
  }

  private static ObservationBuilder reads(int n, int w, double perSecond) {
    return Samples.observation(QuorumRun.point("processes", n, w, "SYNCED", null), 0)
        .latency(Samples.latency(300_000))
        .metric("getsPerSecond", perSecond);
  }

  @Test
  void shouldSayHowManyTimesThePredictionCommitsTook() {
    QuorumRun run = run();
    ObservationBuilder two = processes(run, 3, 2, 650_000);
    QuorumRun.predicted(two, 500_000, 2_000_000, 100_000, 400_000);
    ObservationBuilder three = processes(run, 3, 3, 1_200_000);
    QuorumRun.predicted(three, 500_000, 2_000_000, 100_000, 400_000);
    Element section = section(run.add(two).add(three).written(), "forecast");
    says(
        section,
        "Median commit latency was 1.3 to 2.4 times the predicted network and sync time (highest: 3"
            + " of 3 SYNCED): the rest is queueing");
    assertTrue(ParsedPage.cells(section).containsAll(List.of("2 of 3", "1.3×", "2.4×", "100 µs")));
  }

  @Test
  void shouldNotSpeakOfAQueueWhereThereIsNone() {
    QuorumRun run = run();
    ObservationBuilder two = processes(run, 3, 2, 520_000);
    QuorumRun.predicted(two, 500_000, 2_000_000, 100_000, 400_000);
    Element section = section(run.add(two).written(), "forecast");
    says(section, "within 10 %: almost no queueing");
    assertFalse(section.getTextContent().contains("the rest is queueing"));
  }

  @Test
  void shouldSayWhereCommitsWereFasterThanPredicted() {
    QuorumRun run = run();
    ObservationBuilder two = processes(run, 3, 2, 250_000);
    QuorumRun.predicted(two, 500_000, 2_000_000, 100_000, 400_000);
    Element section = section(run.add(two).written(), "forecast");
    says(section, "as low as 50 % of the prediction (2 of 3 SYNCED)");
    assertTrue(
        ParsedPage.within(section, "path")
            .anyMatch(path -> path.getAttribute("class").startsWith("line thin dashed")));
  }

  @Test
  @Tag("deep")
  void shouldHaveEveryTimeOfTheForecastInTheTableBelowIt() {
    Element section = section(QuorumRun.predicting(folder.resolve("run")).written(), "forecast");
    List<String> cells = ParsedPage.cells(section);
    List<String> tooltips = ParsedPage.tooltips(section);
    assertEquals(2 * 15 * 3, tooltips.size(), "p50, p99 and parts of 15 quorums in two widths");
    for (String mark : tooltips) {
      Matcher time = TIME.matcher(mark);
      assertTrue(time.find(), mark);
      do {
        assertTrue(cells.contains(time.group()), mark + " is not in " + cells);
      } while (time.find());
    }
  }

  @Test
  void shouldShowNeitherChartForARunThatPredictsNothingAndHasNoFault() {
    QuorumRun run = run();
    run.add(processes(run, 3, 3, 600_000));
    ParsedPage page = ParsedPage.of(run.add(processes(run, 3, 2, 500_000)).written());
    assertTrue(page.byId("tables").isPresent());
    assertFalse(page.byId("forecast").isPresent());
    assertFalse(page.byId("faults").isPresent());
  }

  @Test
  void shouldNotCallReadsWrites() {
    Element tables =
        section(run().add(reads(3, 2, 20_000)).add(reads(5, 3, 10_000)).written(), "tables");

    says(tables, "gets/s");
    assertFalse(tables.getTextContent().contains("commits/s"));
  }

  @Test
  void shouldDistinguishPlacementsIfARunHasSeveral() {
    QuorumRun run = run();
    for (String placement : List.of(Replication.ONE_PROCESS, "processes")) {
      for (int w = 2; w <= 3; w++) {
        run.add(run.measured(QuorumRun.point(placement, 3, w, "SYNCED", null), 500_000, 20_000));
      }
    }
    Element tables = section(run.written(), "tables");

    says(tables, "256 B · 64 in flight");
    says(tables, "one-process");
    says(tables, "processes");
  }

  @Test
  @Tag("deep")
  void shouldSayForHowLongNothingWasAcknowledged() {
    Path run = run().fault("back", 3, 3, 20_000, 0, 1).written();
    Element section = section(run, "faults");
    says(
        section,
        "With one replica down, then back, 3 of 3 synced acknowledged nothing for 3 s, and its"
            + " throughput fell to 0 %");
    assertTrue(classes(section).contains("silent"), "times without commits are not drawn");
    List<String> cells = ParsedPage.cells(section);
    assertTrue(cells.contains("0.0 to 3.0"), "left out: " + cells);
    assertTrue(cells.contains("0.00"), cells.toString());
  }

  @Test
  void shouldCountSilenceToTheEndOfTheMeasuredTime() {
    Path run = run().fault("down", 3, 3, 20_000, 0, 1).written();
    says(section(run, "faults"), "acknowledged nothing for 7 s");
  }

  @Test
  @Tag("deep")
  void shouldClaimNoSilenceWhereWritesContinued() {
    Path run = run().fault("down", 3, 2, 20_000, 0.5, 1).written();
    Element section = section(run, "faults");
    says(section, "With one replica down, 2 of 3 synced kept working in every interval");
    assertTrue(Pattern.compile("fell to (49|50|51) %").matcher(section.getTextContent()).find());
    assertFalse(classes(section).contains("silent"));
  }

  @Test
  @Tag("deep")
  void shouldNameTheBestQuorumBesideTheWorst() {
    Path run = run().fault("down", 3, 2, 20_000, 1, 1).fault("down", 3, 3, 20_000, 0, 1).written();
    Element section = section(run, "faults");
    says(section, "3 of 3 synced acknowledged nothing for 7 s");
    assertTrue(
        Pattern.compile("; 2 of 3 synced kept (99|100|101) %")
            .matcher(section.getTextContent())
            .find());
  }

  @Test
  @Tag("deep")
  void shouldDrawAThinMaximumIfCommitsAreTooFewForAPercentile() {
    Path few = run().fault("slow", 3, 3, 20_000, 0.1, 1).written();
    assertTrue(classes(section(few, "faults")).contains("line bound c1"));
    Path many = QuorumRun.at(folder.resolve("many")).fault("slow", 3, 3, 20_000, 0.9, 1).written();
    assertFalse(classes(section(many, "faults")).contains("line bound c1"));
  }

  @Test
  void shouldKeepPointsWithAFaultOutOfOtherChartsAndRankings() {
    QuorumRun run = run().fault("down", 3, 3, 77_777, 0, 1);
    run.add(processes(run, 5, 3, 600_000));
    ParsedPage page = ParsedPage.of(run.add(processes(run, 3, 2, 500_000)).written());
    for (String text :
        List.of(page.unfolded(), page.byId("tables").orElseThrow().getTextContent())) {
      assertFalse(text.contains("3 of 3"), text);
      assertTrue(text.contains("2 of 3"), text);
    }
    assertFalse(page.byId("throughput").isPresent());
    assertTrue(page.byId("faults").isPresent());
  }

  @Test
  void shouldSayThatAFaultHasNoTimeSeries() {
    QuorumRun run = run().fault("down", 3, 3, 20_000, 0, 1);
    run.add(run.measured(QuorumRun.point("processes", 3, 2, "SYNCED", "slow"), 500_000, 20_000));
    says(section(run.written(), "faults"), "No time series was recorded for 1 point.");
  }

  @Test
  void shouldMarkTheHostWithTheBottleneck() {
    Element section = section(run().onHosts(3, 50e6).written(), "hosts");

    says(section, "is the device's sync time (cyrene)");
    assertTrue(ParsedPage.cells(section).containsAll(List.of("athens (leader)", "50.0 ms")));
    assertEquals(2, tinted(section), "one box, in two widths");
  }

  @Test
  void shouldMarkNoHostIfAllAreAlike() {
    Element section = section(run().onHosts(3, 1e6).written(), "hosts");

    says(section, "No single host was found to limit");
    assertEquals(0, tinted(section));
  }

  private static long tinted(Element section) {
    return ParsedPage.within(section, "rect")
        .filter(box -> box.getAttribute("class").equals("tinted"))
        .count();
  }

  private static List<String> classes(Element section) {
    return ParsedPage.within(section, "path").map(path -> path.getAttribute("class")).toList();
  }

  private static Element section(Path run, String id) {
    return ParsedPage.of(run).byId(id).orElseThrow();
  }

  private static void says(Element section, String words) {
    String text = section.getTextContent().replace('\u00a0', ' ');
    assertTrue(text.contains(words), words + " is not in: " + text);
  }
}
