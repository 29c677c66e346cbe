package org.ackmark.results.judge.tradeoff;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.ackmark.results.judge.answer.Answers;
import org.ackmark.results.judge.crash.Losses;
import org.ackmark.results.judge.crash.ReplicaLosses;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.Samples;
import org.ackmark.results.model.Status;
import org.ackmark.results.show.report.RunSections;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.Redactor;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.results.store.latency.LatencyInterval;
import org.ackmark.results.store.latency.Timing;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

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
    ObjectNode profile = (ObjectNode) ended.profile().deepCopy();
    profile.withObject("observation").put("sustainNs", 1);
    LossEvidence evidence =
        new LossEvidence(
            Losses.unknown(),
            new ReplicaLosses(List.of(), run.losses),
            List.of(Samples.durableSyncs()));
    return RunSections.of(
        ended.withProfile(profile), run.observations, evidence, new PooledTails(folder));
  }

  private void assertSays(String expected) {
    String text = sections().document(false).render(TableStyle.plain().withWidth(200));
    assertTrue(text.replaceAll("\\s+", " ").contains(expected), text);
  }

  private Tradeoff row(String name) {
    return sections().tradeoffs().getFirst().rows().stream()
        .filter(it -> it.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private void store(Sustained sustained) {
    sustained.addTo(RunDirectory.open(folder));
  }

  /** Stores a sustained run, a short window with this rate, and the same run again. */
  private void runTwice(String variant, long control, long... rates) {
    Sustained once = sustained(variant, 1000, rates);
    store(once.followedBy(new Sustained.Control((double) control, 1)).followedBy(once));
  }

  private List<String> wanted() {
    return Sustained.wanted(
            sections().tradeoffs().getFirst().rows(), sections().answers().advised())
        .map(Tradeoff::name)
        .distinct()
        .toList();
  }

  private void runOnce(String variant, long p50Ns, long... rates) {
    store(sustained(variant, p50Ns, rates));
  }

  private Sustained sustained(String variant, long p50Ns, long... rates) {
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
    return Sustained.of(
        StoreRun.window(StoreRun.point(variant, 1, 1, 64), 5, mean)
            .latency(seconds.getFirst().histogram().latency())
            .histogram(variant)
            .ok(),
        rates.length * 1_000_000_000L,
        directory);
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
    runOnce("group", 1000, 100_000, 100_000);
    runTwice("async", 200_000, 200_000, 200_000, 200_000, 20_000, 20_000, 20_000);
    assertSays("to 20,000 within 3 s of sustained load");
    assertSays("20 ms of writes, use group");
  }

  @Test
  void shouldTakeARowOnlyAfterItHasRunOnEndAndNotMindADip() {
    run.add("async", 1, 1, FAST);
    assertEquals(List.of("group", "async"), wanted());
    assertSays("consider async");
    runOnce("async", 1000, 210_000, 90_000, 200_000, 190_000, 200_000, 180_000);
    assertEquals(List.of("group"), wanted());
    assertSays("use async");
    assertNull(sections().tradeoffs().getFirst().rows().getLast().fall());
  }

  @Test
  void shouldNotExcuseAFallThatBeganInTheLastBlock() {
    run.add("async", 1, 1, 200_000, 230_000, 190_000, 210_000, 5_000);
    runTwice("async", 5_000, 5_000, 5_000, 5_000);
    assertSays("async from 200,000 to 5,000");
  }

  @Test
  void shouldNotGoByALongWindowThatWasDisturbedOrCannotBeRead() throws IOException {
    Sustained.of(
            StoreRun.window(StoreRun.point("group", 1, 1, 64), 5, 9).disturbed("a host was lost"),
            1,
            RunDirectory.open(folder))
        .addTo(RunDirectory.open(folder));
    assertSays("consider group: 99,500");
    Files.writeString(folder.resolve(Sustained.FILE), "{");
    ResultsException damaged = assertThrows(ResultsException.class, () -> assertSays("consider"));
    assertEquals(folder.resolve(Sustained.FILE), damaged.file());
    Files.delete(folder.resolve(Sustained.FILE));
    assertSays("sustained.json lacks it");
  }

  @Test
  void shouldTryTheRowsThatAreFasterThanAFallenOne() {
    run.add("sync", 1, 1, 9_000, 9_000).add("group", 3, 3, 20_000, 20_000);
    runTwice("group", 100_000, 30_000, 30_000);
    assertEquals(List.of("group 3 of 3"), wanted());
  }

  @Test
  void shouldNeitherRecommendNorCompareARowThatWasNotCheckedAfterADrop() {
    run.add("sync", 1, 1, 9_000, 9_000).add("async", 1, 1, FAST);
    runTwice("group", 100_000, 30_000, 30_000);
    assertEquals(List.of("group", "group"), sections().answers().advised());
    assertNull(row("async").ratio());
    assertEquals(3.3, row("group").ratio().estimate(), 0.1);
    assertSays("~ async");
    assertSays("may not last");

    runOnce("async", 1000, 200_000, 200_000);
    assertEquals(List.of("group", "async"), sections().answers().advised());
  }

  @Test
  void shouldNameAStallThatThePercentileHides() {
    assertTrue(sections().answers().notes().stream().noneMatch(it -> it.startsWith("Maximum")));
    runOnce("group", 700_000_000, 100_000, 100_000);
    assertSays("far above p99: 700 ms for group.");
  }

  @ParameterizedTest
  @CsvSource({"300000, consider", "5000, use"})
  void shouldNotSayTakeWhileARivalThatMayBeFasterIsLeftOut(long rate, String verb) {
    run.observations.add(
        StoreRun.window(StoreRun.point("sync", 1, 1, 64), 0, rate).disturbed("noise"));
    assertEquals(verb, run.answers().all().getFirst().verb());
  }

  @Test
  void shouldNotSayTakeOnASingleWindow() {
    assertEquals(
        "consider", new StoreRun().add("group", 1, 1, 9).answers().all().getFirst().verb());
    assertEquals("use", new StoreRun().add("group", 1, 1, 9, 9).answers().all().getFirst().verb());
  }

  @Test
  void shouldNotMissAFallInTheLastSeconds() {
    run.add("async", 1, 1, FAST);
    runTwice("async", 200_000, 200_000, 200_000, 200_000, 200_000, 5_000, 5_000);
    runOnce("group", 1000, 100_000, 100_000, 5_000);
    assertSays("to 5,000 within 4 s of sustained load");
    assertEquals(DropCheck.Outcome.UNCONFIRMED, row("group").dropCheck().outcome());
    assertEquals(5_000, row("async").interval().high(), 1);
  }

  @Test
  void shouldNotCallADipAFallIfTheRowLaterKeepsItsRate() {
    run.add("async", 1, 1, 200_000, 230_000, 190_000, 210_000, 50_000, 50_000, 50_000);
    assertSays("in block 5");
    runOnce("async", 1000, 200_000, 200_000);
    assertNull(sections().tradeoffs().getFirst().rows().getLast().fall());
  }

  @Test
  void shouldMarkARowThatFailedOnEnd() {
    new Sustained(
            StoreRun.window(StoreRun.point("group", 1, 1, 64), 5, 9).failed("the disk is full"),
            List.of(),
            List.of(),
            List.of())
        .addTo(RunDirectory.open(folder));
    assertSays(Status.FAILED.sign() + " group");
    assertSays("the disk is full");
  }

  @Test
  void shouldNeitherReportNorIgnoreADropThatWasSeenOnce() {
    runOnce("group", 1000, 70_000, 70_000);

    assertNull(row("group").fall());
    assertSays("consider group: 99,500");
    assertSays("70 % of its throughput in a sustained run");
  }

  @ParameterizedTest
  @CsvSource({
    "70000, 100000, 1, 70000, DROPPED, use",
    "70000, 100000, 1, 99000, LASTS, use",
    "70000, 72000, 1, 70000, MACHINE_SLOWED, use",
    "40000, 40000, 0.5, 40000, MACHINE_SLOWED, consider",
    "40000, 40000, 1, 40000, DROPPED, use"
  })
  void shouldLowerARowOnlyIfItsOwnLoadSlowsItAgain(
      long first,
      double control,
      double others,
      long second,
      DropCheck.Outcome outcome,
      String verb) {
    store(
        sustained("group", 1000, first)
            .followedBy(new Sustained.Control(control, others))
            .followedBy(sustained("group", 1000, second)));

    assertEquals(outcome, row("group").dropCheck().outcome());
    assertEquals(
        outcome == DropCheck.Outcome.DROPPED ? first : 99_500,
        row("group").perSecond().longValue());
    assertEquals(
        outcome == DropCheck.Outcome.MACHINE_SLOWED,
        sections().tradeoffs().getFirst().machineNote() != null);
    assertEquals(verb, sections().answers().all().getFirst().verb());
  }

  @Test
  void shouldNotReportTwoSlowBlocksThatOneDisturbanceMayHaveHit() {
    run.add("async", 1, 1, 200_000, 230_000, 190_000, 210_000, 50_000, 50_000);

    assertNull(row("async").fall());
  }

  @Test
  void shouldBlameTheMachineOnceIfAllRowsSlowDown() {
    run.observations.clear();
    run.add("sync", 1, 1, 6_000, 6_000, 6_000, 4_000, 4_000, 4_000)
        .add("group", 1, 1, 120_000, 120_000, 120_000, 60_000, 60_000, 60_000)
        .add("async", 1, 1, 240_000, 240_000, 240_000, 120_000, 120_000, 120_000);

    assertSays("The whole machine slowed to 50 % of its speed in block 4");
    assertNull(row("group").fall());
    assertEquals(4_000, row("sync").perSecond());
  }

  @Test
  void shouldNotMistakeTheFinalSyncForASlowSecond() {
    Observation window = sustained("group", 1000, 100_000, 100_000, 95).window();

    assertEquals(
        2, Sustained.of(window, 2_000_000_000L, RunDirectory.open(folder)).intervals().size());
  }

  @ParameterizedTest
  @CsvSource({"0.4, 20000", "1.5, 30000"})
  void shouldNotRateByShortWindowsAStoreThatOutrunsTheDisk(double ratio, long shown) {
    for (int block = 0; block < 3; block++) {
      run.observations.add(
          StoreRun.window(StoreRun.point("mmap", 1, 1, 64), block, 20_000)
              .time(Samples.START, 1_000_000_000)
              .metric(Metric.WRITE_BACK_RATIO, ratio)
              .ok());
    }
    assertEquals(shown > 20_000, wanted().contains("mmap"));

    runOnce("mmap", 1000, 88_000, 1_000, 1_000);
    assertEquals(shown, row("mmap").perSecond().longValue());
    assertNull(row("mmap").fall());
    assertSays(shown > 20_000 ? "mmap saturates the disk" : "may understate mmap");
  }

  @ParameterizedTest
  @CsvSource({"0.9, 0", "1.5, 2"})
  void shouldCheckRowsNearTheDisksLimitOnlyIfAnotherExceedsIt(double highestRatio, int checked) {
    for (int block = 0; block < 3; block++) {
      for (int replicas : new int[] {3, 5}) {
        run.observations.add(
            StoreRun.window(StoreRun.point("mmap", replicas, replicas / 2 + 1, 64), block, 20_000)
                .time(Samples.START, 1_000_000_000)
                .metric(Metric.WRITE_BACK_RATIO, replicas == 3 ? 0.6 : highestRatio)
                .ok());
      }
    }

    assertEquals(checked, wanted().stream().filter(name -> name.startsWith("mmap")).count());
  }

  @Test
  void shouldDecideByATiebreakWithoutMovingTheRatesOfItsRows() {
    run.add("async", 1, 1, 200_000, 60_000, 190_000, 70_000, 220_000, 205_000);
    assertEquals(List.of("async", "group"), sections().answers().undecided());

    for (int round = 6; round < 12; round++) { // on a machine that is now half as fast
      new Tiebreak(
              List.of(
                  StoreRun.window(StoreRun.point("group", 1, 1, 64), round, 50_000).ok(),
                  StoreRun.window(StoreRun.point("async", 1, 1, 64), round, 100_000).ok()))
          .addTo(RunDirectory.open(folder));
    }
    assertEquals(List.of(), sections().answers().undecided());
    assertEquals(99_500, row("group").perSecond());
  }

  @Test
  void shouldKeepTheSuggestedCommandAmongTheNotesButPrintItOnce() {
    Answers answers = sections().answers();

    assertTrue(answers.nextCommand().startsWith("ackmark tune "));
    assertEquals(
        1,
        answers.document(false).lines(TableStyle.plain()).stream()
            .filter(it -> it.contains("ackmark tune"))
            .count());
  }
}
