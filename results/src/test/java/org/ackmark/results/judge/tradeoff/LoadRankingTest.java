package org.ackmark.results.judge.tradeoff;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.results.judge.answer.LoadCurve;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ObservationBuilder;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.show.table.OpenLoadTable;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class LoadRankingTest {
  private static final Map<String, Object> PLAN =
      Map.of(
          "ratesPerSecond",
          List.of(5000),
          LoadNames.VARIED,
          Map.of("group-1ms", Map.of("variant", "group", "settings", Map.of("maxDelay", "1ms"))));

  private final List<Observation> all = new ArrayList<>();
  private int recordBytes = 1024;
  private long rate = 5000;
  private Guarantee guarantee = Guarantee.POWER_LOSS;

  private ObservationBuilder block(String log, double p99Ms) {
    Parameters params = Parameters.of(Map.of("ratePerSecond", rate, "arrival", "poisson"));
    Point point = new Point("load", log, guarantee, 8, ThreadKind.CALLBACKS, recordBytes, params);
    return Observation.of(point, all.size(), 0)
        .time(Instant.EPOCH, 1)
        .cost(new Cost(rate, (double) rate, null, null, null, null, null, null, null, null))
        .metric("responseP99Ns", 1e6 * p99Ms);
  }

  private void measured(String log, double... p99Ms) {
    for (double each : p99Ms) {
      all.add(block(log, each).ok());
    }
  }

  private LoadNames names() {
    return LoadNames.of(new JsonMapper().valueToTree(PLAN), all);
  }

  private String sentence() {
    return LoadCurve.comparison(names(), all).orElseThrow();
  }

  @Test
  void shouldClaimADifferenceThatEveryBlockShows() {
    measured("sync", 4, 8, 4, 8);
    measured("group-1ms", 2, 4, 2, 4);
    assertEquals(
        "At 5,000/s, group (maxDelay 1 ms) has the lowest p99, 3.00 ms; it is higher for sync, by"
            + " 2.0× (2.0-2.0).",
        sentence());
  }

  @Test
  void shouldNotLetOneStallDecideAboutASingleRow() {
    all.add(block("group", 127).ok().disturbed("the disk stalled"));
    measured("group", 6, 7, 8);
    Map<String, Object> plan = Map.of("ratesPerSecond", List.of(5000), LoadRanking.BLOCKS, 4);
    LoadNames names = LoadNames.of(new JsonMapper().valueToTree(plan), all);
    assertEquals(
        "At 5,000/s, group has a p99 of 7.00 ms.", LoadCurve.comparison(names, all).orElseThrow());
    String table = OpenLoadTable.document(names, all).render(TableStyle.plain());
    assertTrue(table.contains("1 of 4 measurements; in it, the disk stalled"), table);
    assertFalse(table.contains("ratio"), table);
  }

  @Test
  void shouldDropColumnsRatherThanShortenAName() {
    measured("a-log-with-a-rather-long-name", 2, 4, 2, 4);
    measured("group-1ms", 4, 8, 4, 9);
    String table = OpenLoadTable.document(names(), all).render(TableStyle.plain().withWidth(80));
    assertTrue(table.contains("No room here for") && !table.contains("…"), table);
  }

  @Test
  void shouldCallNoiseNeitherADifferenceNorEquality() {
    measured("sync", 17, 80, 3, 40);
    measured("group", 18, 5, 30, 9);
    assertTrue(sentence().endsWith("too noisy to say whether it differs for sync."), sentence());
    assertFalse(sentence().contains("lowest") || sentence().contains("same"), sentence());
  }

  @Test
  void shouldCallLogsEqualOnlyWithANarrowInterval() {
    measured("sync", 2.02, 1.99, 2.03, 2.0);
    measured("group", 2, 2, 2, 2);
    assertTrue(sentence().endsWith("the same within 10 % for sync."), sentence());
  }

  @Test
  void shouldClaimNothingFromTwoUndisturbedBlocks() {
    measured("group", 1, 1, 1);
    measured("sync", 50, 50);
    all.add(block("sync", 50).ok().disturbed("busy"));
    assertTrue(
        OpenLoadTable.document(names(), all).render(TableStyle.plain()).contains("It needs"));
    assertTrue(sentence().contains("too noisy"), sentence());
  }

  @Test
  void shouldClaimNothingIfAllBlocksOfARowWereDisturbed() {
    measured("group", 1, 1, 1, 1);
    for (int i = 0; i < 4; i++) {
      all.add(block("sync", 50).ok().disturbed("busy"));
    }
    assertTrue(sentence().contains("too noisy"), sentence());
  }

  @Test
  void shouldSayThatARateIsTooHighIfMostBlocksMissIt() {
    measured("group", 9, 9, 9);
    measured("sync", 1);
    all.add(block("sync", 1).missed("missed its rate"));
    all.add(block("sync", 1).missed("missed its rate"));
    assertTrue(sentence().endsWith("the rate is too high for sync."), sentence());
  }

  @Test
  void shouldTellRowsApartThatDifferOnlyInTheirLink() {
    Point near = block("group", 1).ok().point();
    Map<String, Object> delayed = new HashMap<>(near.params().values());
    delayed.put(Replication.DELAY, 2_000_000L);
    Point far = near.with(Parameters.of(delayed));
    LoadNames names = new LoadNames(new JsonMapper().valueToTree(PLAN), List.of(near, far));
    assertEquals("group (link unchanged)", names.of(near));
    assertEquals("group (link delay 2 ms)", names.of(far));
  }

  @Test
  void shouldNotAdviseAgainstTheDelayOfTheFastestRow() {
    Limit queue = new Limit(Limit.Cause.QUEUE, "Commits queued.", "Lower the delay.");
    all.add(block("group-1ms", 1).limit(queue).ok());
    all.add(block("sync", 9).limit(queue).ok());
    String table = OpenLoadTable.document(names(), all).render(TableStyle.plain());
    assertTrue(table.contains("Bottleneck of sync at"), table);
    assertFalse(table.contains("Bottleneck of group"), table);
  }

  @Test
  void shouldNotRankALogFirstThatMissedItsRateInOneBlock() {
    measured("group", 9, 9, 9, 9);
    measured("sync", 1, 1, 1);
    all.add(block("sync", 1).missed("missed its rate"));
    assertEquals(
        "At 5,000/s, group has a p99 of 9.00 ms; sync missed the rate in 1 of 4 blocks.",
        sentence());
    String table = OpenLoadTable.document(names(), all).render(TableStyle.plain().withWidth(80));
    assertTrue(table.contains("< sync at 5,000/s, in 1 of 4 blocks: missed its rate"), table);
    table.lines().forEach(line -> assertTrue(line.length() <= 80, line));
  }

  @Test
  void shouldAnswerForTheHighestRateThatALogSustains() {
    measured("group", 1, 1, 1);
    measured("sync", 2, 2, 2);
    rate = 9000;
    all.add(block("group", 90).missed("missed its rate"));
    assertTrue(sentence().startsWith("At 5,000/s"), sentence());
    measured("sync", 3);
    assertTrue(sentence().startsWith("At 9,000/s, sync"), sentence());
  }

  @Test
  void shouldSayIfTheFastestLogPromisesLess() {
    measured("group", 2, 2, 2);
    measured("sync", 3, 3, 3);
    assertFalse(sentence().contains("weaker"), sentence());
    guarantee = Guarantee.PROCESS_CRASH;
    measured("buffered", 1, 1, 1);
    assertTrue(sentence().contains("1.00 ms, with a weaker guarantee"), sentence());
  }

  @Test
  void shouldCompareSeveralLogsOnlyAtTheSameRecordSize() {
    measured("group", 1, 1, 1);
    recordBytes = 4096;
    measured("group", 2, 2, 2);
    assertTrue(sentence().contains("group (record 1 KiB) has the lowest p99"), sentence());
    measured("sync", 3, 3, 3);
    assertTrue(sentence().contains("group (record 4 KiB) has the lowest p99"), sentence());
  }
}
