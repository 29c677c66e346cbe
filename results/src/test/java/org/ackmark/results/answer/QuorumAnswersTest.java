package org.ackmark.results.answer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.ackmark.results.Guarantee;
import org.ackmark.results.HostUse;
import org.ackmark.results.Observation;
import org.ackmark.results.ObservationBuilder;
import org.ackmark.results.Parameters;
import org.ackmark.results.Point;
import org.ackmark.results.Replication;
import org.ackmark.results.RunStatus;
import org.ackmark.results.Samples;
import org.ackmark.results.Zoning;
import org.ackmark.results.crash.Losses;
import org.ackmark.results.crash.ReplicaLoss;
import org.ackmark.results.crash.ReplicaLoss.Fate;
import org.ackmark.results.crash.ReplicaLosses;
import org.ackmark.results.crash.Spread;
import org.ackmark.results.table.ResultTable;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumAnswersTest {
  private static final String SYNCED = "SYNCED";
  private static final String WRITTEN = "WRITTEN";
  private static final List<String> MAJORITY = List.of("3/2/2 SYNCED", "3/2/2 SYNCED");

  private final List<Observation> observations = new ArrayList<>();
  private final List<ReplicaLoss> losses = new ArrayList<>();

  @Test
  void shouldNotFollowTheNoise() {
    SplittableRandom random = new SplittableRandom(1);
    for (int run = 0; run < 50; run++) {
      observations.clear();
      for (int[] quorum :
          new int[][] {{1, 1, 200}, {3, 1, 120}, {3, 2, 90}, {3, 3, 85}, {5, 3, 70}}) {
        for (String level : Replication.LEVELS) {
          long usual = quorum[2] * (level.equals(SYNCED) ? 1_000L : 3_000L);
          blocks(
              point(quorum[0], quorum[1], level, Map.of()),
              random.longs(6, usual * 7 / 10, usual * 13 / 10).toArray());
        }
      }
      assertEquals(MAJORITY, picks(), this::text);
    }
  }

  @Test
  void shouldTakeFewerCopiesOnlyIfTheyAreTwiceAsFastAndWinEveryBlock() {
    steady(3, 2, SYNCED, 10_000);
    steady(3, 1, SYNCED, 19_000);
    assertEquals(MAJORITY, picks());
    assertSays("3/3/1 SYNCED is 1.9 times as fast, but does not survive one machine failing.");

    observations.subList(5, 10).clear();
    blocks(point(3, 1, SYNCED, Map.of()), 30_000, 30_000, 9_000, 30_000, 30_000);
    assertEquals(MAJORITY, picks());
    assertSays("3/3/1 SYNCED is 3.0 times as fast (not faster in every block)");

    observations.subList(5, 10).clear();
    steady(3, 1, SYNCED, 21_000);
    assertEquals(List.of("3/2/2 SYNCED", "3/3/1 SYNCED"), picks());
  }

  @Test
  void shouldNeverCallMoreWorkFaster() {
    steady(3, 2, SYNCED, 10_000);
    steady(3, 3, SYNCED, 30_000);
    steady(5, 3, SYNCED, 30_000);
    assertEquals(MAJORITY, picks());
    assertSays(
        "5/3/3 SYNCED survives 2 machines failing, at 300 % of the recommended setting's throughput"
            + " (not slower in every block).");
    List<QuorumSetting> all = QuorumChoice.candidates(observations);
    assertFalse(all.getFirst().beats(all.get(1)), all.getFirst().label());
  }

  @ParameterizedTest
  @CsvSource({
    "1, 1, SYNCED, 0",
    "3, 1, SYNCED, 0",
    "3, 2, SYNCED, 1",
    "3, 3, SYNCED, 0",
    "5, 3, SYNCED, 2",
    "3, 2, WRITTEN, 0",
    "5, 3, RECEIVED, 0",
    "5, 4, RECEIVED, 1"
  })
  void shouldCountOnlyFailuresThatLoseNothingAndStopNothing(int n, int w, String level, int count) {
    steady(n, w, level, 1_000);
    assertEquals(count, QuorumChoice.candidates(observations).getFirst().machinesSurvived());
  }

  @Test
  void shouldNotMixPointsThatDifferInMoreThanTheQuorum() {
    steady(3, 2, SYNCED, 10_000);
    steady(3, 3, SYNCED, 9_000);
    for (var other : List.<Map<String, Object>>of(Map.of("fault", "down"), Map.of("leader", "b"))) {
      blocks(point(3, 1, SYNCED, other), 90_000, 90_000, 90_000, 90_000, 90_000);
    }
    assertEquals(3, QuorumSetting.groups(observations).size());
    assertEquals(MAJORITY, picks());
    assertFalse(text().contains("3/3/1"), text());
  }

  @Test
  void shouldNotChooseAQuorumAmongLayoutsOfZones() {
    for (String leader : List.of("a", "b")) {
      Zoning zones = new Zoning(true, leader, null, null, "", 1_000_000L, null, "a", 1);
      blocks(point(3, 2, SYNCED, zones.parameters()), 9_000, 9_000);
    }
    assertEquals(List.of("the leader in a"), picks());
    assertFalse(text().contains("To survive"), text());
    assertEquals(List.of(), QuorumChoice.candidates(observations)); // the rows of the chart
  }

  @Test
  void shouldNotHideHalfTheRateThatWinsOneBlock() {
    steady(3, 2, SYNCED, 10_000);
    blocks(point(5, 3, SYNCED, Map.of()), 5_000, 5_000, 11_000, 5_000, 5_000);
    assertSays(" % of the recommended setting's throughput (not slower in every block).");
    assertSays("5/3/3 SYNCED survives 2 machines failing, at 50");
  }

  @Test
  void shouldNotJudgeByOneBlock() {
    blocks(point(3, 2, SYNCED, Map.of()), 10_000);
    blocks(point(3, 1, SYNCED, Map.of()), 40_000);
    assertEquals(MAJORITY, picks());
    assertSays("3/3/1 SYNCED is 4.0 times as fast (measured only once)");
  }

  @Test
  void shouldRecommendNothingThatDoesNotSurvive() {
    steady(3, 2, WRITTEN, 10_000);
    assertEquals(List.of(), picks());
    assertSays("To survive one machine failing: no suitable setting has reliable results");
  }

  @Test
  void shouldShowCostSpreadAndLosses() {
    blocks(point(3, 2, SYNCED, Map.of()), 9_000, 10_000, 10_000, 10_000, 12_000);
    steady(3, 2, WRITTEN, 25_000);
    lost(SYNCED, 0, 0);
    lost(WRITTEN, 41, 250);
    assertSays("take 3/2/2 SYNCED: 10,000 commits/s (9,000 to 12,000), p50 ");
    assertSays("If the leader's machine fails, writes wait until you start another leader.");
    assertSays("It lost nothing in 20 cuts when one replica lost power, and nothing in 20 cuts");
    assertSays(
        "3/2/2 WRITTEN is 2.5 times as fast, but lost up to 41 records when one replica lost");
    String table =
        ResultTable.of(observations).with(new ReplicaLosses(losses)).render(TableStyle.plain());
    assertTrue(
        table.lines().anyMatch(line -> line.matches(".*25,000.* 41 +250 +10,000.* 0 +0")), table);
  }

  @Test
  void shouldLeaveOutASettingThatLostWhatItPromises() {
    steady(3, 2, SYNCED, 10_000);
    lost(SYNCED, 0, 3);
    assertEquals(List.of(), picks());
    assertSays(
        "Settings excluded because they lost more data than their guarantee allows: 3/2/2 SYNCED.");
  }

  @Test
  void shouldNameTheSlowFollowerThatWHides() {
    for (int block = 0; block < 3; block++) {
      observations.add(onHosts(block, Samples.hosts(50e6)).ok());
    }

    assertSays("The slowest follower is cyrene");
    assertSays("then a commit takes at least 50.2 ms instead of 1.20 ms");
    String table = ResultTable.of(observations).render(TableStyle.plain());
    assertTrue(table.lines().anyMatch(line -> line.matches(" *cyrene +50.0 ms .* 12 .*")), table);
  }

  @Test
  void shouldSayThatAHostWasLostAndCountOnlyTheBlocksUsed() {
    List<HostUse> left = new ArrayList<>(Samples.hosts(1e6));
    left.set(2, HostUse.lost("cyrene", "stopped answering"));
    observations.add(onHosts(0, Samples.hosts(1e6)).ok());
    for (int block = 1; block < 4; block++) {
      observations.add(onHosts(block, left).disturbed("cyrene stopped answering"));
    }

    assertSays("A host was lost: cyrene stopped answering.");
    assertFalse(text().contains("4 blocks"), text());
  }

  private static ObservationBuilder onHosts(int block, List<HostUse> hosts) {
    return Samples.observation(point(3, 2, SYNCED, Map.of()), block)
        .cost(Samples.cost(10_000, 1))
        .latency(Samples.latency(1_500_000))
        .hosts(hosts);
  }

  private void lost(String level, long byOne, long byAll) {
    losses.add(loss(level, List.of(0), Fate.AWAY, 0));
    losses.add(loss(level, List.of(0), Fate.BACK, byOne));
    losses.add(loss(level, List.of(0, 1, 2), Fate.BACK, byAll));
  }

  private static ReplicaLoss loss(String level, List<Integer> failing, Fate fate, long records) {
    return new ReplicaLoss(
        new ReplicaLoss.Log("group", 3, 2, level),
        failing,
        fate,
        20,
        records > 0 ? 1 : 0,
        new Spread(0, records, records),
        true,
        level.equals(SYNCED) || fate == Fate.AWAY);
  }

  private void steady(int n, int w, String level, long perSecond) {
    blocks(point(n, w, level, Map.of()), LongStream.generate(() -> perSecond).limit(5).toArray());
  }

  private void blocks(Point point, long... rates) {
    for (int block = 0; block < rates.length; block++) {
      observations.add(Samples.ok(point, block, rates[block], 500_000));
    }
  }

  private static Point point(int n, int w, String level, Map<String, Object> further) {
    Map<String, Object> all = new HashMap<>(further);
    all.putAll(new Replication("log", n, n - w + 1, w, level, "processes").parameters());
    Guarantee guarantee = level.equals(SYNCED) ? Guarantee.POWER_LOSS : Guarantee.PROCESS_CRASH;
    return Samples.point("group", guarantee, 64).with(Parameters.of(all));
  }

  private Answers answers() {
    return Answers.of(
        Samples.run().ended(RunStatus.COMPLETE, null, Samples.START),
        observations,
        Losses.unknown(),
        new ReplicaLosses(losses),
        List.of(Samples.durableSyncs()));
  }

  private List<String> picks() {
    return answers().all().stream()
        .flatMap(answer -> answer.picks().stream())
        .map(Answer.Pick::variant)
        .toList();
  }

  private String text() {
    return answers().render(TableStyle.plain()).replaceAll("\\s+", " ");
  }

  private void assertSays(String words) {
    assertTrue(text().contains(words), text());
  }
}
