package org.ackmark.results.tradeoff;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.ackmark.results.Metric;
import org.ackmark.results.Run;
import org.ackmark.results.RunStatus;
import org.ackmark.results.Samples;
import org.ackmark.results.Status;
import org.ackmark.results.crash.Losses;
import org.ackmark.results.crash.ReplicaLosses;
import org.ackmark.results.files.RunDirectory;
import org.ackmark.results.json.Redactor;
import org.ackmark.results.latency.LatencyHistogram;
import org.ackmark.results.latency.LatencyInterval;
import org.ackmark.results.latency.Timing;
import org.ackmark.results.report.RunSections;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A rate that does not last is marked, and the advice goes by the lower one. */
class FallTest {
  private static final long[] FAST = {200_000, 230_000, 190_000, 210_000, 220_000, 205_000};

  private final StoreRun run =
      new StoreRun().add("group", 1, 1, 99_000, 101_000, 98_000, 102_000, 100_000, 97_000);
  @TempDir private Path folder;

  @BeforeEach
  void makeRun() {
    RunDirectory.createAt(folder, Redactor.none()).write("run.json", Samples.run());
  }

  private RunSections sections() {
    Run ended = Samples.run().ended(RunStatus.COMPLETE, null, Samples.START);
    ObjectNode profile = ended.profile().deepCopy();
    profile.withObject("observation").put("sustainNs", 1);
    LossEvidence evidence =
        new LossEvidence(
            Losses.unknown(),
            new ReplicaLosses(List.of(), run.losses),
            List.of(Samples.durableSyncs()));
    return RunSections.of(ended.withProfile(profile), run.observations, evidence, folder);
  }

  private void assertSays(String expected) {
    String text = sections().document(false).render(TableStyle.plain().withWidth(200));
    assertTrue(text.contains(expected), text);
  }

  private List<String> wanted() {
    return Sustained.wanted(
            sections().tradeoffs().getFirst().rows(), sections().answers().advised())
        .map(Tradeoff::name)
        .distinct()
        .toList();
  }

  private void runOnEnd(String variant, long p50Ns, long... rates) {
    List<LatencyInterval> seconds = new ArrayList<>();
    for (long rate : rates) {
      LatencyHistogram times = new LatencyHistogram();
      LongStream.range(0, rate).forEach(_ -> times.record(p50Ns));
      Instant start = Samples.START.plusSeconds(seconds.size());
      seconds.add(new LatencyInterval(Timing.SERVICE, start, start.plusSeconds(1), times));
    }
    RunDirectory directory = RunDirectory.open(folder);
    directory.writeHistograms(variant, seconds);
    long mean = LongStream.of(rates).sum() / rates.length;
    Sustained.of(
            StoreRun.window(StoreRun.point(variant, 1, 1, 64), 5, mean)
                .latency(seconds.getFirst().histogram().latency())
                .histogram(variant)
                .ok(),
            directory)
        .addTo(directory);
  }

  @Test
  void shouldNotShowAMedianThatNoWindowMade() {
    run.add("async", 1, 1, 200_000, 230_000, 190_000, 5_000, 5_100, 4_900);
    assertSays("async from 200,000 to 5,000 in block 4");
    assertEquals(List.of("group", "group"), sections().answers().advised());
  }

  @Test
  void shouldNotAdviseARowByARateThatEndsWithItsCredits() {
    run.add("async", 1, 1, FAST);
    runOnEnd("group", 1000, 100_000, 100_000);
    runOnEnd("async", 1000, 200_000, 200_000, 200_000, 20_000, 20_000, 20_000);
    assertSays("to 20,000 within 3 s on end");
    assertSays("If 20 ms may be lost, take group");
  }

  @Test
  void shouldTakeARowOnlyAfterItHasRunOnEndAndNotMindADip() {
    run.add("async", 1, 1, FAST);
    assertEquals(List.of("group", "async"), wanted());
    assertSays("consider async");
    runOnEnd("async", 1000, 210_000, 90_000, 200_000, 190_000, 200_000, 180_000);
    assertEquals(List.of("group"), wanted());
    assertSays("take async");
    assertNull(sections().tradeoffs().getFirst().rows().getLast().fall());
  }

  @Test
  void shouldNotExcuseAFallThatBeganInTheLastBlock() {
    run.add("async", 1, 1, 200_000, 230_000, 190_000, 210_000, 5_000);
    runOnEnd("async", 1000, 5_000, 5_000, 5_000);
    assertSays("async from 200,000 to 5,000");
  }

  @Test
  void shouldNotGoByALongWindowThatWasDisturbedOrCannotBeRead() throws IOException {
    Sustained.of(
            StoreRun.window(StoreRun.point("group", 1, 1, 64), 5, 9).disturbed("a host was lost"),
            RunDirectory.open(folder))
        .addTo(RunDirectory.open(folder));
    assertSays("consider group: 99,500");
    Files.writeString(folder.resolve(Sustained.FILE), "{");
    assertSays("sustained.json lacks it, or can't be read");
  }

  @Test
  void shouldTryTheRowsThatAreFasterThanAFallenOne() {
    run.add("sync", 1, 1, 9_000, 9_000).add("group", 3, 3, 20_000, 20_000);
    runOnEnd("group", 1000, 30_000, 30_000);
    assertEquals(List.of("group 3 of 3"), wanted());
  }

  @Test
  void shouldNameAStallThatThePercentileHides() {
    assertTrue(sections().answers().notes().stream().noneMatch(it -> it.startsWith("Stalls")));
    runOnEnd("group", 700_000_000, 100_000, 100_000);
    assertSays("Stalls that p99 hides: 700 ms on group.");
  }

  @ParameterizedTest
  @CsvSource({"300000, consider", "5000, take"})
  void shouldNotSayTakeWhileARivalThatMayBeFasterIsLeftOut(long rate, String verb) {
    run.observations.add(
        StoreRun.window(StoreRun.point("sync", 1, 1, 64), 0, rate).disturbed("noise"));
    assertEquals(verb, run.answers().all().getFirst().verb());
  }

  @Test
  void shouldNotSayTakeOnASingleWindow() {
    assertEquals(
        "consider", new StoreRun().add("group", 1, 1, 9).answers().all().getFirst().verb());
    assertEquals("take", new StoreRun().add("group", 1, 1, 9, 9).answers().all().getFirst().verb());
  }

  @ParameterizedTest
  @CsvSource({"0.97, true", "0.6, false"})
  void shouldSayWhenTheLoadGeneratorFillsItsCore(double cores, boolean said) {
    run.observations.add(
        StoreRun.window(StoreRun.point("async", 1, 1, 64), 0, 900_000)
            .time(Samples.START, 1_000_000_000)
            .metric(Metric.GENERATOR_CPU_NS.label(), cores * 1e9)
            .ok());
    assertEquals(said, run.text().contains("one core limits async"), run.text());
  }

  @Test
  void shouldNotMissAFallInTheLastSeconds() {
    run.add("async", 1, 1, FAST);
    runOnEnd("async", 1000, 200_000, 200_000, 200_000, 200_000, 5_000, 5_000);
    runOnEnd("group", 1000, 100_000, 100_000, 5_000);
    assertSays("to 5,000 within 4 s on end");
    assertEquals(
        List.of(false, true), Sustained.in(folder).stream().map(Sustained::endsFalling).toList());
    assertEquals(1, sections().tradeoffs().getFirst().rows().getLast().ratio().blocks());
  }

  @Test
  void shouldNotCallADipAFallIfTheRowLaterKeepsItsRate() {
    run.add("async", 1, 1, 200_000, 230_000, 190_000, 210_000, 50_000, 50_000);
    assertSays("in block 5");
    runOnEnd("async", 1000, 200_000, 200_000);
    assertNull(sections().tradeoffs().getFirst().rows().getLast().fall());
  }

  @Test
  void shouldMarkARowThatFailedOnEnd() {
    new Sustained(
            StoreRun.window(StoreRun.point("group", 1, 1, 64), 5, 9).failed("the disk is full"),
            List.of())
        .addTo(RunDirectory.open(folder));
    assertSays(Status.FAILED.sign() + " group");
    assertSays("the disk is full");
  }
}
