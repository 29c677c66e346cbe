package org.ackmark.results.show.table;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.ackmark.results.judge.answer.LoadRun;
import org.ackmark.results.judge.tradeoff.LossEvidence;
import org.ackmark.results.judge.tradeoff.StoreRun;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Samples;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;

class CurveTableTest {
  private final LoadRun run = new LoadRun(3, List.of());

  private List<String> lines(boolean verbose) {
    return LoadText.document(run.answer(), LossEvidence.NONE, Optional.empty(), verbose)
        .lines(TableStyle.plain().withWidth(80));
  }

  private void assertLine(String expected) {
    List<String> lines = lines(false).stream().map(it -> it.strip().replaceAll(" +", " ")).toList();
    assertTrue(lines.contains(expected), String.join("\n", lines));
  }

  private void addWeakerLogs() {
    run.guarantee = Guarantee.PROCESS_CRASH;
    run.knobs = Samples.knobs("async").values();
    run.add("async", 900_000, _ -> 0.1);
    run.knobs = Samples.knobs("mmap").values();
    run.add("mmap", 1_100_000, _ -> 0.1);
  }

  @Test
  void shouldShowAllLogsAtCommonRatesWithTheirLimitsAndLosses() {
    run.add("sync", 9_000, _ -> 2).add("group", 750_000, _ -> 2);
    addWeakerLogs();
    assertLine("at 5,000/s 2.00 ms 2.00 ms 100 µs 100 µs");
    assertLine("at 10,000/s missed 2.00 ms 100 µs 100 µs");
    assertLine("highest rate 8,000/s 700,000/s 800,000/s 1,000,000/s");
    assertLine("limit disk syncs disk syncs disk syncs disk syncs");
    assertLine("power loss loses none none 20 ms/4 MiB unbounded");
    assertTrue(lines(false).size() <= 40 && lines(true).size() > 60);
  }

  @Test
  void shouldNameTheBestOfTheSafestLogsBeforeThoseThatPromiseLess() {
    run.add("sync", 9_000, _ -> 2).add("group", 750_000, _ -> 2);
    addWeakerLogs();
    assertEquals(
        "Of those that promise to survive power loss, group is best up to its highest rate: no"
            + " other has a clearly lower p99, or sustains much more. If a weaker guarantee is"
            + " enough, async and mmap are best up to their highest rates.",
        run.sentence());
  }

  @Test
  void shouldNotAdviseAWeakerGuaranteeThatGainsNothing() {
    run.add("group", 1_000_000, _ -> 0.1);
    addWeakerLogs();
    assertEquals("A weaker guarantee than that of group is not clearly faster.", run.sentence());
  }

  @Test
  void shouldNotCallASingleReplicaBestWithoutSayingThatItPromisesLess() {
    run.add("group", 700_000, _ -> 0.4);
    run.params = StoreRun.point("group", 3, 2, 8).params().values();
    run.add("group", 200_000, _ -> 1);
    assertTrue(
        run.sentence().startsWith("If a weaker guarantee is enough, group unreplicated is best"),
        run.sentence());
    assertLine("machine loss loses all none");
  }

  @Test
  void shouldSayWhereCurvesCross() {
    run.add("eager", 300_000, rate -> rate <= 5_000 ? 0.5 : 15).add("delayed", 300_000, _ -> 2);
    assertEquals(
        "eager is best up to 5,000/s, and delayed from there up to its highest rate.",
        run.sentence());
  }

  /** The values are measured ones. */
  @Test
  void shouldFindADifferenceThatAdjacentRatesShowTogether() {
    var mmap =
        DoubleStream.of(
                216, 231, 195, 161, 252, 173, 191, 187, 223, 497, 231, 286, 219, 208, 276, 1272,
                546, 878, 2138, 3922, 1366, 2664, 2853, 1786, 4006, 6115, 4735)
            .iterator();
    var async =
        DoubleStream.of(
                217, 193, 197, 235, 242, 183, 255, 228, 225, 224, 189, 265, 210, 255, 194, 1276,
                1524, 242, 421, 258, 246, 1204, 1022, 644, 1297, 2286, 1030)
            .iterator();
    run.add("mmap", 800_000, _ -> mmap.hasNext() ? mmap.nextDouble() / 1e3 : 8);
    run.add("async", 800_000, _ -> async.hasNext() ? async.nextDouble() / 1e3 : 8);
    assertTrue(run.sentence().startsWith("async is best up to its highest"), run.sentence());
  }

  @Test
  void shouldHandOverWhereTheQuickerLogSaturates() {
    run.add("sync", 9_000, _ -> 1).add("delayed", 300_000, _ -> 3);
    assertEquals(
        "sync is best up to 5,000/s, and delayed from there up to its highest rate.",
        run.sentence());
  }

  @Test
  void shouldNotRankLogsByASmallDifferenceOrByOneStep() {
    run.add("one", 90_000, _ -> 2).add("other", 110_000, _ -> 2.1);
    assertFalse(run.sentence().contains("best"), run.sentence());
  }

  @Test
  void shouldMarkOnlyWhatMeetsTheObjectiveInEveryBlock() {
    run.plan.put("slo", "p99<5ms");
    run.add("group", 9_000, _ -> 2);
    run.observations.add(run.block("group", 2_000, 9).ok());
    assertLine("at 1,000/s 2.00 ms ok");
    assertLine("at 2,000/s 2.00 ms");
  }

  @Test
  void shouldNeitherHideAStrayMissNorEndTheCurveThere() {
    run.add("group", 9_000, _ -> 2);
    run.observations.add(run.block("group", 2_000, 90).missed("missed its rate"));
    assertLine("at 2,000/s missed 1/4");
    assertLine("highest rate 8,000/s");
  }

  @Test
  void shouldSayWhyALogFailed() {
    run.add("group", 9_000, _ -> 2);
    run.observations.add(run.block("stuck", 1_000, 1).failed("the disk is full"));
    assertLine("at 1,000/s 2.00 ms failed");
    assertLine("stuck failed: the disk is full");
  }

  @Test
  void shouldContinueAWideTableRatherThanCutIt() {
    IntStream.range(0, 8).forEach(i -> run.add("a-long-name-of-log-" + i, 9_000, _ -> 2));
    lines(false).forEach(line -> assertTrue(line.length() <= 80 && !line.contains("…"), line));
  }
}
