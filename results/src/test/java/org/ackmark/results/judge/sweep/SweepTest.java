package org.ackmark.results.judge.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.ackmark.results.judge.limit.Bottleneck;
import org.ackmark.results.judge.summary.Work;
import org.ackmark.results.judge.tradeoff.LossEvidence;
import org.ackmark.results.judge.tradeoff.PooledTails;
import org.ackmark.results.judge.tradeoff.StoreRun;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunRequest;
import org.ackmark.results.model.Samples;
import org.ackmark.results.model.SchemaVersion;
import org.ackmark.results.model.ThreadKind;
import org.ackmark.results.show.report.RunSections;
import org.ackmark.results.store.json.JsonReader;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

class SweepTest {
  private static final long MS = 1_000_000;

  private final List<Observation> observations = new ArrayList<>();
  private final ObjectNode profile = JsonNodeFactory.instance.objectNode();

  private static Point log(String name, int writers) {
    return new Point(
        "commit",
        name,
        name.startsWith("async") ? Guarantee.PROCESS_CRASH : Guarantee.POWER_LOSS,
        writers,
        ThreadKind.CALLBACKS,
        256,
        Parameters.none());
  }

  private static Point replicated(int w, Map<String, ?> more) {
    Map<String, Object> all =
        new Replication("log", 3, 4 - w, w, "SYNCED", "processes").parameters();
    all.putAll(more);
    return log("group", 64).with(Parameters.of(all));
  }

  /** Adds six blocks, whose noise of 2 % has the other sign in the next row. */
  private void add(Point point, long rate, UnaryOperator<Observation> change) {
    int row = observations.size() / 6;
    for (int block = 0; block < 6; block++) {
      observations.add(
          change.apply(
              Samples.ok(point, block, rate * ((row + block) % 2 == 0 ? 102 : 98) / 100, MS)));
    }
  }

  private void add(Point point, long rate) {
    add(point, rate, it -> it);
  }

  private void addFault(int w, String kind, double during) {
    add(
        replicated(w, Map.of("fault", kind)),
        7_000,
        it ->
            it.withMetrics(
                new TreeMap<>(
                    Map.of("beforeFaultPerSecond", 20_000.0, "duringFaultPerSecond", during))));
  }

  private void addInterval(long ms, long rate, long lagBytes) {
    String label = "async-" + ms + "ms";
    profile
        .withArray("variants")
        .addObject()
        .put("label", label)
        .put("variant", "async")
        .putObject("async")
        .put("intervalNs", ms * MS)
        .put("maxLagNs", 2 * ms * MS);
    add(
        log(label, 64),
        rate,
        it ->
            it.withKnobs(
                Parameters.of(
                    Map.of(
                        "policy",
                        "INTERVAL",
                        "intervalNs",
                        ms * MS,
                        "lagNs",
                        2 * ms * MS,
                        "lagBytes",
                        lagBytes,
                        "segmentBytes",
                        1 << 30))));
  }

  private RunSections sections(String options) {
    Run run =
        Run.started(
            "run",
            1,
            "0.1.0",
            "sweep",
            profile,
            42,
            List.of(("run " + options).split(" ")),
            null,
            Samples.START);
    // The request of an older run follows from its command, which keeps these tests short.
    byte[] older =
        JsonText.pretty(run.withSchemaVersion(new SchemaVersion(1, 8)))
            .getBytes(StandardCharsets.UTF_8);
    Run read = new JsonReader(SchemaVersion.CURRENT).object(Path.of("run.json"), older, Run.class);
    return RunSections.of(read, observations, LossEvidence.NONE, PooledTails.NONE);
  }

  private List<String> sentences(String options) {
    return sections(options).sweep().orElseThrow().sentences();
  }

  private String text(String options) {
    String text = sections(options).document(false).render(TableStyle.plain().withWidth(80));
    assertTrue(text.lines().allMatch(line -> line.length() <= 80), text);
    return text.replaceAll("\\s+", " ");
  }

  private void addWriters(long... groupRates) {
    for (int i = 0; i < groupRates.length; i++) {
      add(log("sync", 1 << (2 * i)), 1_000);
      add(log("group", 1 << (2 * i)), groupRates[i]);
    }
  }

  @Test
  void shouldSayFromHowManyWritersOneLogIsFaster() {
    addWriters(1_000, 2_000, 8_000, 19_000);
    assertEquals(
        List.of(
            "group is faster than sync from 4 writers on, and 19 times as fast with 64 writers."),
        sentences("--writers 1,4,16,64"));
  }

  @Test
  void shouldNotHideWhereTheWinnerIsSlower() {
    addWriters(500, 2_000, 8_000);
    assertTrue(
        sentences("").getFirst().endsWith("it is 0.50 times as fast with 1 writer."), text(""));
  }

  @Test
  void shouldNotClaimAThresholdForALeadThatEnds() {
    addWriters(1_000, 2_000, 1_000);
    assertEquals(
        List.of(
            "compared with sync, group is 2.0 times as fast with 4 writers; elsewhere the"
                + " difference is not significant."),
        sentences(""));
  }

  @Test
  void shouldNameAPeakBetweenTheEnds() {
    addWriters(2_000, 30_000, 2_000);
    assertEquals(
        List.of(
            "group is faster than sync throughout: 2.0 times as fast with 1 writer, 30 times as"
                + " fast with 4 writers, and 2.0 times as fast with 16 writers."),
        sentences(""));
  }

  @Test
  void shouldNotClaimADifferenceFromOneSharedBlock() {
    add(log("group", 1), 10_000, it -> it.block() > 2 ? it.disturbed("busy") : it);
    add(log("group", 8), 10_000, it -> it.block() < 2 ? it.disturbed("busy") : it);
    observations.set(2, Samples.ok(log("group", 1), 2, 4_000, MS));
    assertTrue(sentences("").getFirst().contains("not significantly"), text(""));
    observations.removeIf(it -> it.block() != 2);
    assertTrue(sentences("").getFirst().contains("In a single measurement"), text(""));
  }

  @ParameterizedTest
  @CsvSource({"6, true", "2, false"})
  void shouldMentionAHigherTailOnlyIfItsBlocksAgree(int blocks, boolean mentioned) {
    add(log("group", 1), 1_000);
    add(log("group", 8), 5_000, it -> it.withLatency(Samples.latency(5 * MS)));
    observations.removeIf(it -> it.block() >= blocks);
    assertEquals(mentioned, sentences("").getFirst().contains("its p99 goes"), text(""));
  }

  @Test
  void shouldTakeTheAxisFromThePlanAndNotFromTheCommand() {
    observations.addAll(StoreRun.ofTwelveRows(1).observations);
    RunRequest.NONE.putInto(profile);
    assertEquals(Optional.empty(), sections("--quorum=3,5").sweep());
    List<String> keys = List.of("workloads.quorum");
    new RunRequest(keys, keys, false, List.of(), List.of()).putInto(profile);
    assertEquals("quorum", sections("").sweep().orElseThrow().axisName());
  }

  @Test
  void shouldSayThatReplicasOfAnAsyncLogHaveSynced() {
    profile.withArray("variants").addObject().put("label", "group").put("variant", "async");
    add(replicated(2, Map.of()), 1_000);
    assertTrue(text("").contains("--level own"), text(""));
  }

  @Test
  void shouldNotCallNoiseADifference() {
    addWriters(1_005, 1_005);
    assertTrue(
        sentences("--writers 1,4").getFirst().startsWith("no significant difference was found"),
        text(""));
  }

  @Test
  void shouldNotAnswerFromDisturbedRows() {
    addWriters(1_000, 2_000, 8_000, 19_000);
    observations.replaceAll(it -> it.point().writers() == 64 ? it.disturbed("busy") : it);
    assertTrue(
        sentences("")
            .getFirst()
            .endsWith("with 16 writers; there is no reliable result with 64 writers."),
        text(""));
    observations.replaceAll(it -> it.disturbed("busy"));
    assertTrue(sentences("").getFirst().startsWith("Too few results are reliable"), text(""));
  }

  @Test
  void shouldSortSettingsByQuantityAndIgnoreTheLagThatFollows() {
    addInterval(1000, 4_000, 1L << 32);
    addInterval(500, 3_000, 1L << 32);
    addInterval(20, 2_000, 1L << 32);
    add(log("group", 64), 1_000);
    assertEquals(
        List.of(
            "async is 1.5 times as fast with interval 500 ms as with interval 20 ms, and 2.0 times"
                + " as fast with interval 1 s; with interval 20 ms it is 2.0 times as fast as"
                + " group."),
        sentences("-p async.interval=1s,500ms,20ms"));
    assertEquals(List.of(), sections("").overridden());
  }

  @Test
  void shouldNameTheLimitThatOverridesAnInterval() {
    addInterval(1000, 400_000, 4 << 20);
    assertTrue(text("").contains("async.maxLagBytes, at half of its 4 MiB"), text(""));
    addInterval(60_000, 100, 1L << 32);
    assertTrue(text("").contains("shorter than async.interval"), text(""));
  }

  @Test
  void shouldNotCountTheTimeBeforeAFault() {
    addFault(3, "down", 0);
    addFault(3, "slow", 3_000);
    assertEquals(
        List.of(
            "On 3 of 3 replicas, group is 0.15 times as fast with one replica slow as without a"
                + " fault; it acknowledges nothing with one replica down."),
        sentences("--fault slow,down"));
    assertTrue(text("").contains("down 20,000 0.00 - stops n/a n/a"), text(""));
    assertFalse(text("").contains("7,000"), text(""));
  }

  @Test
  void shouldWarnOfAnOlderRunThatMixesThePhasesOfAFault() {
    add(replicated(3, Map.of()), 20_000);
    add(replicated(3, Map.of("fault", "down")), 7_000);
    assertEquals(Optional.empty(), sections("--fault none,down").sweep());
    assertTrue(text("").contains("include the time without the fault"), text(""));
  }

  @Test
  void shouldNameTheDelayInWordsInATitle() {
    Work work = new Work("commit", 0, Parameters.of(Map.of(Replication.DELAY, MS)));
    assertEquals("commit, emulated delay 1 ms", work.titled(", "));
  }

  @Test
  void shouldGiveEachValueOfASecondAxisAPanel() {
    add(log("group", 64), 50_000);
    for (int w : List.of(3, 2)) {
      add(replicated(w, Map.of(Replication.DELAY, MS)), 10_000 / (w - 1));
      add(replicated(w, Map.of()), 20_000);
    }
    assertEquals(
        List.of(
            "On 2 of 3 replicas, group is 0.50 times as fast with delay 1 ms as with delay 0.",
            "On 3 of 3 replicas, group is 0.25 times as fast with delay 1 ms as with delay 0."),
        sentences("--delay 0s,1ms"));
    assertEquals(2, text("").split("commits/s CI", -1).length, text(""));
  }

  @Test
  void shouldNotBlameOneAxisForTwoThatChangeTogether() {
    add(log("group", 1).with(Parameters.of(Map.of("keys", 10))), 1_000);
    add(log("group", 8).with(Parameters.of(Map.of("keys", 99))), 5_000);
    assertEquals(Optional.empty(), sections("").sweep());
  }

  @Test
  void shouldKeepTheOverviewUnlessTheUserVariesItsQuorums() {
    observations.addAll(StoreRun.ofTwelveRows(1).observations);
    assertEquals(Optional.empty(), sections("tradeoffs").sweep());
    assertEquals("quorum", sections("tradeoffs --quorum=3,5").sweep().orElseThrow().axisName());
  }

  @Test
  void shouldTellStoppedWritesFromLostData() {
    String text = new StoreRun().add("group", 3, 1, 900).add("group", 3, 3, 500).text();
    assertTrue(text.matches("(?s).*1 of 3[^\\n]*0 \\(loss\\).*3 of 3[^\\n]*0 \\(stop\\).*"), text);
  }

  @Test
  void shouldSayIfGroupsAreFullBeforeTheirDelayIsOver() {
    for (long ms : List.of(1L, 1_000L)) {
      Map<String, Object> knobs =
          Map.of("groupDelayNs", ms * MS, "groupSiblings", 5, "groupCapBytes", 8 << 10);
      add(log("group-" + ms + "ms", 64), 1_000, it -> it.withKnobs(Parameters.of(knobs)));
    }
    assertTrue(text("").contains("maxBytes is 8 KiB. This affects group-1000ms."), text(""));
  }

  private void addShards(String log, double slowestShare) {
    add(log(log, 64), 1_000);
    add(
        log(log, 64).with(Parameters.of(Map.of("shards", 4))),
        500,
        it -> it.withMetrics(new TreeMap<>(Map.of("slowestShardShare", slowestShare))));
  }

  @Test
  void shouldNameAStarvedShardAndLimitsThatHoldForEachLog() {
    addShards("group", 0.9);
    assertEquals(
        List.of("group is 0.50 times as fast on 4 shards as on 1 shard."),
        sentences("--shards 1,4"));
    assertTrue(text("").contains("syncs/"), text(""));
    assertFalse(text("").matches(".*(starved|per log).*"), text(""));

    addShards("async", 0.25);
    assertTrue(
        text("").matches(".*starved: async on 4 shards, with as little as 25 %.*per log.*"),
        text(""));
  }

  @ParameterizedTest
  @CsvSource({
    "0.98, 3, 64, true",
    "0.1, 3, 64, false",
    "0.98, 0.1, 64, false",
    "0.98, 3, 1, false"
  })
  void shouldSuggestShardsOnlyIfTheyCouldUseAnotherCore(
      double busy, double spare, int writers, boolean suggests) {
    add(
        log("async", writers),
        1_000,
        it -> {
          Observation used =
              it.withMetrics(
                  new TreeMap<>(
                      Map.of(
                          "generatorCpuNs",
                          busy * it.durationNs(),
                          "spareCores",
                          spare,
                          "cores",
                          busy + spare)));
          return used.withLimit(Bottleneck.of(used));
        });
    String verbose = sections("").document(true).render(TableStyle.plain()).replaceAll("\\s+", " ");
    assertEquals(suggests, verbose.contains("--shards 1,"), verbose);
  }

  @ParameterizedTest
  @CsvSource({"3000, 4", "1005, 1", "500, 1"})
  void shouldRecommendMoreShardsOnlyIfTheyPay(long rateOnFour, int shards) {
    add(log("group", 64), 1_000);
    add(log("group", 64).with(Parameters.of(Map.of("shards", 4))), rateOnFour);
    assertEquals(shards, Tradeoffs.main(sections("").tradeoffs()).orElseThrow().load().shards());
  }
}
