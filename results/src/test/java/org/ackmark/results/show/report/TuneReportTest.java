package org.ackmark.results.show.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ackmark.results.judge.tune.KnobCurve;
import org.ackmark.results.judge.tune.KnobCurve.Point;
import org.ackmark.results.judge.tune.TuneResult;
import org.ackmark.results.judge.tune.TunedSetting;
import org.ackmark.results.judge.tune.TunedSetting.Place;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.Redactor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;

class TuneReportTest {
  private static final Long UNBOUNDED = null;

  @TempDir Path folder;

  private static TunedSetting setting(
      String name, Place place, String reason, Long p99Ns, boolean verified, Long lossNs) {
    return new TunedSetting(
        name,
        place,
        name.startsWith("sync"),
        Map.of("variant", name),
        reason,
        p99Ns == null ? null : 20_000L,
        p99Ns,
        verified ? p99Ns * 9 / 10 : null,
        verified ? p99Ns * 12 / 10 : null,
        p99Ns == null ? 0 : verified ? 8 : 1,
        0,
        verified ? 40.0 : null,
        lossNs,
        lossNs == null || lossNs == 0 ? lossNs : Long.valueOf(4 << 20),
        "promised",
        false,
        null,
        null,
        null,
        null,
        null,
        null);
  }

  private static TuneResult result() {
    return new TuneResult(
        "p99<2ms,20000/s,lose nothing,survive power",
        Outcome.MET,
        "p99<2ms",
        2_000_000L,
        20_000L,
        0L,
        0L,
        "the power fails",
        null,
        List.of(),
        List.of(
            setting("group-direct", Place.RECOMMENDED, null, 870_000L, true, 0L),
            setting("group", Place.RUNNER_UP, "missed its rate: 96 %", 800_000L, true, 0L),
            setting("mmap-group", Place.RULED_OUT, "slower in the search", 3_100_000L, false, 0L),
            setting("sync", Place.RULED_OUT, "syncs for each commit", null, false, 0L),
            setting("buffered", Place.RULED_OUT, "may lose all", null, false, UNBOUNDED),
            setting("async", Place.LOOSER, null, 90_000L, false, 20_000_000L)),
        List.of(
            new KnobCurve(
                "maxDelay",
                "group-direct",
                20_000,
                List.of(
                    new Point("0", 0L, 300_000, 14_000_000, 1, false, false, null),
                    new Point("500us", 500_000L, 600_000, 900_000, 3, true, true, null),
                    new Point("2ms", 2_000_000L, 1_400_000, 2_600_000, 1, true, false, null)))),
        List.of(),
        null,
        null,
        null,
        null,
        null,
        null);
  }

  private ParsedPage page(TuneResult result) {
    Path run = SampleRun.many(folder.resolve("run"), 2);
    result.write(RunDirectory.reopen(run, Redactor.none()));
    return ParsedPage.of(run);
  }

  @Test
  void shouldDrawWhatEachSettingCostsAndMayLose() {
    Element section = page(result()).byId("tune").orElseThrow();
    List<String> tooltips = ParsedPage.tooltips(section);
    assertEquals(2 * 4, tooltips.size(), tooltips.toString()); // broad and narrow
    assertTrue(tooltips.contains("group-direct: p99 870 µs in 8 load tests"), tooltips.toString());
    String text = section.getTextContent();
    assertTrue(text.contains("required: p99<2ms"), text);
    assertTrue(text.contains("group-direct · recommended"), text);
    assertTrue(text.contains("group · missed its rate"), "faster, and yet not the best: " + text);
    assertTrue(text.contains("may lose 20 ms and 4 MiB"), text);
    assertTrue(ParsedPage.cells(section).contains("in use; syncs for each commit"));
  }

  @Test
  void shouldDrawResponseTimesAgainstTheKnobAndNoChartsOfSinglePoints() {
    ParsedPage page = page(result());
    Element section = page.byId("knobs").orElseThrow();
    List<String> tooltips = ParsedPage.tooltips(section);
    assertEquals(2 * 2 * 3, tooltips.size(), tooltips.toString()); // broad and narrow, p50 and p99
    assertTrue(tooltips.contains("maxDelay 500us: p99 900 µs in 3 trials"), tooltips.toString());
    assertTrue(tooltips.contains("maxDelay 2ms: p50 1.40 ms in 1 trial"), tooltips.toString());
    assertTrue(section.getTextContent().contains("chosen: 500us"));
    assertTrue(page.byId("percentiles").isEmpty());
    ParsedPage plain = ParsedPage.of(SampleRun.many(folder.resolve("plain"), 2));
    assertTrue(plain.byId("percentiles").isPresent());
  }

  @Test
  void shouldPlotTheLimitedPercentileAndAnObjectiveFarAboveIt() {
    Point point = new Point("0", 0L, 300_000, 14_000_000, 1, true, true, 700_000L);
    TuneResult result =
        result()
            .withBounds("p95<50ms")
            .withSettings(List.of(result().best().withLimitedNs(600_000L)))
            .withCurves(List.of(new KnobCurve("maxDelay", "group", 2_000, List.of(point))));
    ParsedPage page = page(result);
    String knobs = page.byId("knobs").orElseThrow().getTextContent();
    assertTrue(
        knobs.contains("maxDelay 0: p95 700 µs") && knobs.contains("objective: p95 of 50 ms"),
        knobs);
    String settings = page.byId("tune").orElseThrow().getTextContent();
    assertTrue(
        settings.contains("p95 600 µs in 8") && settings.contains("required: p95<50ms"), settings);
  }

  @Test
  void shouldReadWhatItHasWritten() {
    Path run = SampleRun.many(folder.resolve("run"), 2);
    RunDirectory directory = RunDirectory.reopen(run, Redactor.none());
    result().write(directory);
    assertEquals(result(), TuneResult.read(directory).orElseThrow());
  }
}
