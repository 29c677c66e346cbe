package org.ackmark.results.show.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ackmark.results.judge.tradeoff.PooledTails;
import org.ackmark.results.judge.tradeoff.StoreRun;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.model.Conditions;
import org.ackmark.results.model.Fault;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ObservationBuilder;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Samples;
import org.ackmark.results.store.DurableFile;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.results.store.latency.HistogramFiles;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.results.store.latency.LatencyInterval;
import org.ackmark.results.store.latency.Timing;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class MixedTableTest {
  @Test
  void shouldGiveEachRowItsQuorumAndItsOwnLossInAnyOrderOfMeasuring() {
    for (int seed = 0; seed < 8; seed++) {
      String text = StoreRun.ofTwelveRows(seed).text();
      assertRow(text, "sync none \\S+ ±\\d+% 1× 3.00 ms 150 µs none none 0 .loss.");
      assertRow(text, "group 2 of 3 \\S+ ±\\d+% \\S+× 3.00 ms 450 µs none none 1");
      assertRow(text, "async none .* none 20 ms/4 MiB 0 .loss.");
      assertRow(text, "mmap 3 of 5 .* 750 µs none unbounded 0 .loss.");
      assertRow(text, "group 3 of 5 .* none none 2");
      assertTrue(text.lines().count() <= 40, text);
      assertTrue(text.lines().allMatch(line -> line.length() <= 80), text);
      assertEquals(1, text.lines().filter(line -> line.contains("share this machine")).count());
    }
  }

  @Test
  void shouldFitTheProvisionalTableBelowABarAndClaimNoLossInIt() {
    StoreRun run = StoreRun.ofTwelveRows(1);
    List<String> lines =
        new ResultTable(StoreRun.tables(run.observations), true)
            .provisional()
            .lines(TableStyle.plain().withWidth(80));
    String text = String.join("\n", lines);

    assertTrue(lines.size() <= 20, text); // of 24, with the bar, the status and a title
    for (Tradeoff row : run.tradeoffs().getFirst().rows()) {
      assertTrue(text.contains(Quantities.rate(row.perSecond())), text);
    }
    assertFalse(text.contains("untested") || text.contains("none"), text);
  }

  @Test
  void shouldNotLendTheLossOfALogAloneToItsReplicas() {
    StoreRun run = StoreRun.ofTwelveRows(1);
    run.losses.removeIf(loss -> !loss.alone());
    assertRow(run.text(), "group .* 450 µs untested. untested. untested.");
    assertRow(run.text(), "To also survive a machine failure, consider .*");
  }

  @Test
  void shouldKeepEveryColumnOnAFastMachineWithASlowDisk() {
    String text =
        new StoreRun()
            .add("sync", 1, 1, 100, 110, 120, 100, 110, 120)
            .add("sync", 3, 2, 5, 6, 7, 8, 5, 6)
            .add("async", 1, 1, 900_000)
            .add("async", 3, 2, LongStream.range(0, 6).map(i -> 1_500_000 + i).toArray())
            .text();
    assertRow(text, "async 2 of 3 1.50M ±1% 14000× .* 450 µs none 4 MiB 0 .loss.");
  }

  @Test
  void shouldHoldTheSameInJson() throws IOException {
    StoreRun run = StoreRun.ofTwelveRows(1);
    JsonNode table = new JsonMapper().readTree(JsonText.pretty(run.tradeoffs().getFirst()));
    assertEquals("sync alone", table.path("reference").asString());
    assertEquals("async alone", table.at("/rows/2/name").asString());
    assertEquals(4096, table.at("/rows/2/powerLoss/maxCommits").asInt());
    assertEquals(150_000, table.at("/rows/2/loneP50Ns").asInt());
    assertEquals(33, table.at("/rows/2/ratio/low").asDouble(), 6);
    assertTrue(JsonText.pretty(run.answers()).contains("PASSED"));
  }

  @Test
  void shouldNotHideAStallInOneOfManyWindows(@TempDir Path folder) {
    List<Observation> windows = new ArrayList<>();
    for (int block = 0; block < 8; block++) {
      LatencyHistogram times = new LatencyHistogram();
      for (int i = 0; i < 200; i++) {
        times.record(block == 3 && i < 64 ? 50_000_000 : 100_000);
      }
      DurableFile.replace(
          folder.resolve(block + ".hlog"),
          HistogramFiles.log(
              List.of(
                  new LatencyInterval(
                      Timing.SERVICE, Samples.START, Samples.START.plusSeconds(1), times))));
      windows.add(
          StoreRun.window(StoreRun.point("sync", 1, 1, 64), block, 200)
              .latency(times.latency())
              .histogram("" + block)
              .ok());
    }
    assertEquals(50e6, (double) new PooledTails(folder).summary(windows).latency().p99Ns(), 1e6);
    assertNull(PooledTails.NONE.summary(windows).latency().p99Ns());
  }

  @Test
  void shouldNameTheHypervisorForPausesOfARow() {
    for (double lostPercent : List.of(1.0, 20.0)) {
      StoreRun run = new StoreRun();
      run.observations.add(
          StoreRun.window(StoreRun.point("sync", 1, 1, 64), 0, 200)
              .conditions(new Conditions(null, null, lostPercent))
              .ok());
      String verbose = ResultTable.of(run.observations).render(TableStyle.plain());
      assertEquals(lostPercent > 5, verbose.contains("hypervisor"), verbose);
      assertFalse(run.text().contains("hypervisor"), run.text());
    }
  }

  @Test
  void shouldSayWhenReplicatedSyncHasBecomeGroupCommit() {
    for (double syncs : List.of(1.0, 3.0)) {
      StoreRun run = new StoreRun().add("sync", 1, 1, 100);
      run.observations.add(
          StoreRun.window(StoreRun.point("sync", 3, 2, 64), 0, 90)
              .cost(Samples.cost(90, syncs))
              .ok());
      List<Tradeoff> rows = run.tradeoffs().getFirst().rows();
      assertEquals(syncs < 2, MachineNotes.of(rows, true).toString().contains("shared syncs"));
      assertFalse(run.text().contains("shared syncs"), run.text());
    }
  }

  @Test
  void shouldTellProtocolsLevelsAndModesApart() {
    String text =
        verbose(
            row("group", "log", "SYNCED", Map.of()),
            row("group", "log", "WRITTEN", Map.of()),
            row("ratis", "ratis", "WRITTEN", Map.of(Replication.SYNC, "async-flush")),
            row("group", "abd", "SYNCED", Map.of(Replication.HEDGING, "2ms")));
    for (String name :
        List.of(
            "group 2 of 3 synced",
            "group 2 of 3 written",
            "ratis 2 of 3 async-flush",
            "group 2 of 3 abd hedged-2ms synced")) {
      assertRow(text, name + " 9,000 .*");
    }
    assertEquals(1, text.lines().filter(line -> line.startsWith("commit ")).count(), text);
  }

  @Test
  void shouldGiveEachQuorumItsOwnTitleInComparisons() {
    assertEquals(
        24,
        StoreRun.ofTwelveRows(1).observations.stream()
            .map(it -> it.point().title())
            .distinct()
            .count());
  }

  @Test
  void shouldSetRowsWithAFaultApart() {
    String text =
        verbose(
            row("group", "log", "SYNCED", Map.of()),
            row("group", "log", "SYNCED", Map.of(Fault.PARAMETER, "down")));
    assertEquals(2, text.lines().filter(line -> line.startsWith("commit ")).count(), text);
  }

  @Test
  void shouldShowTheMetricsOfReplicasOnlyWhereTheyWereCounted() {
    String counted =
        verbose(
            row("group", "log", "SYNCED", Map.of())
                .metric("predictedP50Ns", 422_000)
                .metric(Metric.WIRE_BYTES_PER_COMMIT, 600)
                .metric("requestsPerOperation", 2.01));
    assertTrue(Stream.of("422 µs", "600 B", "2.01").allMatch(counted::contains), counted);
    assertFalse(verbose(row("group", "log", "SYNCED", Map.of())).contains("predicted"));
  }

  private static ObservationBuilder row(
      String variant, String protocol, String level, Map<String, Object> more) {
    Map<String, Object> all = new Replication(protocol, 3, 2, 2, level, "processes").parameters();
    all.putAll(more);
    return StoreRun.window(
        Samples.point(
                variant,
                level.equals("SYNCED") ? Guarantee.POWER_LOSS : Guarantee.PROCESS_CRASH,
                64)
            .with(Parameters.of(all)),
        0,
        9_000);
  }

  private static String verbose(ObservationBuilder... rows) {
    return ResultTable.of(Stream.of(rows).map(ObservationBuilder::ok).toList())
        .render(TableStyle.plain());
  }

  private static void assertRow(String text, String pattern) {
    assertTrue(
        text.lines().anyMatch(line -> line.strip().replaceAll(" +", " ").matches(pattern)),
        pattern + " in\n" + text);
  }

  @Test
  void shouldNotGiveASteadyRowTheNoiseOfTheFirstRow() {
    String text =
        new StoreRun()
            .add("sync", 1, 1, 3_000, 6_000, 4_000, 7_000, 3_500, 6_500)
            .add("async", 1, 1, 99_000, 101_000, 98_000, 102_000, 100_000, 100_000)
            .text();

    assertRow(text, "async 100,000 ±2% .*");
    assertRow(text, "sync 5,000 (±[5-9]\\d%|wide) .*");
  }

  @Test
  void shouldKeepARowThatRanWithoutEpollAndNameTheRemedy() {
    StoreRun run = new StoreRun().add("group", 1, 1, 100);
    assertFalse(run.text().contains("TMPDIR"));

    run.observations.add(
        StoreRun.window(StoreRun.point("group", 3, 2, 64), 0, 90)
            .metric(Metric.WITHOUT_EPOLL, 1)
            .ok());
    assertTrue(run.text().contains("TMPDIR"), run.text());
  }
}
