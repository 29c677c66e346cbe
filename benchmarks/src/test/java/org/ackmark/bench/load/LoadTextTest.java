package org.ackmark.bench.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.bench.engine.LoadEvidence;
import org.ackmark.bench.engine.LoadMetrics;
import org.ackmark.bench.engine.LoadResult;
import org.ackmark.bench.engine.WatchedDisk;
import org.ackmark.bench.machine.limit.Samples;
import org.ackmark.bench.measure.TrialResult;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.measure.WarmUpStats;
import org.ackmark.bench.measure.open.Arrival;
import org.ackmark.bench.objective.SloParser;
import org.ackmark.bench.profile.LoadSubjects;
import org.ackmark.bench.session.SessionOptions;
import org.ackmark.bench.session.UsualConditions;
import org.ackmark.results.judge.answer.LoadAnswer;
import org.ackmark.results.judge.load.RateTrial;
import org.ackmark.results.judge.tradeoff.LoadNames;
import org.ackmark.results.judge.tradeoff.LossEvidence;
import org.ackmark.results.model.Breakdown;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Readings;
import org.ackmark.results.model.Slo;
import org.ackmark.results.model.Status;
import org.ackmark.results.show.table.LoadText;
import org.ackmark.results.show.table.TrialLine;
import org.ackmark.results.text.TableStyle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoadTextTest {
  private static final Latency RESPONSE =
      new Latency(612_000L, 1_410_000L, 4_100_000L, 9_000_000L, null);

  private final Readings further = new Readings();
  private WarmUpStats warmth = new WarmUpStats(0.0, 0, 100_000, false, null);
  private Map<String, Long> counts =
      Map.of(
          "clampedValues", 2L,
          "lateSendP99Ns", 1_000L,
          "blockedSends", 3L);

  /** The machine stood still now and then, and the slowest commits waited for that. */
  private static LoadEvidence evidence(Latency response) {
    Map<String, Long> waits = Map.of("PAUSED_MACHINE", 93L, "DEVICE", 7L);
    return new LoadEvidence(
        Samples.stalled(5_000_000_000L, 5, 70_000_000, 14_000_000, 0.5),
        new WatchedDisk.Calls(500, 8_000_000L, 20_000_000),
        response.p99Ns() == null
            ? Map.of()
            : Map.of(Slo.Statistic.P99, Samples.slow(response.p99Ns(), waits)));
  }

  private final LoadPlan plan = plan(Optional.of(SloParser.parse("p99<2ms")));

  private static LoadPlan plan(Optional<Slo> slo) {
    return plan(slo, List.of(20_000L, 40_000L));
  }

  private static LoadPlan plan(Optional<Slo> slo, List<Long> ratesPerSecond) {
    return new LoadPlan(
        SessionOptions.in(Path.of("data")),
        OpenLoops.rows(
            LoadSubjects.named(List.of("group"), List.of(), List.of(), List.of(), Optional.empty()),
            Arrival.POISSON,
            4096,
            1024),
        List.of(),
        ratesPerSecond,
        slo,
        5_000_000_000L,
        /* lengthens= */ false,
        WarmUp.fixed(0),
        1,
        /* cleansAll= */ true,
        /* blocks= */ 1);
  }

  private RateTrial trial(long rate, long acknowledged, Latency response, List<Double> perSecond) {
    Readings readings =
        new Readings()
            .put(Metric.STARTED_AT_MS, 1_700_000_000_000L)
            .put(Metric.ACTIVE_NS, 5_000_000_000L)
            .put(Metric.COMMITS, 5 * rate)
            .put(Metric.WRITES, 1000)
            .put(Metric.SYNCS, 500)
            .put(Metric.WRITTEN_BYTES, 10_000_000)
            .put(Metric.DEVICE_FLUSHES, 500)
            .put(Metric.SYNC_SHARE, 0.8)
            .put(Metric.MEAN_SYNC_NS, 8_000_000)
            .put(Metric.COMPILER_CORES, warmth.compilerCores())
            .put(Metric.WARM_UP_NS, warmth.warmUpNs())
            .put(Metric.WARM_UP_COMMITS, warmth.warmUpCommits())
            .withRatios()
            .put(Metric.COMMITS, acknowledged);
    further.values().forEach(readings::put);
    LoadResult result =
        new LoadResult(
            new TrialResult(null, readings, response, null, List.of(), Breakdown.NONE),
            5 * rate,
            response,
            perSecond,
            counts,
            evidence(response));
    return new RateTrial(
        OpenLoops.observed(plan, plan.rows().getFirst().at(rate), 0, result), false);
  }

  @Test
  void shouldNotLeaveThePagesOfSyncsOutOfTheMostThatALoadWrites() {
    LoadEstimate light = new LoadEstimate(plan(Optional.empty(), List.of(1_000L)));
    assertTrue(light.likelyBytes() > 5 * 1_000 * 4096, "each record has a sync of its own");
    assertTrue(light.maxBytes().orElseThrow() >= 0.99 * light.likelyBytes());
  }

  @Test
  void shouldNotMissARateForTheTwoSyncsOfASlowDisk() {
    long rate = 2_000;
    long inTime = 5 * rate - 400; // 200 ms of records
    assertEquals(Status.MISSED, trial(rate, inTime, RESPONSE, List.of()).observation().status());
    counts = Map.of(Metric.FASTEST_RESPONSE_NS.label(), 100_000_000L);
    assertEquals(Status.OK, trial(rate, inTime, RESPONSE, List.of()).observation().status());
    assertEquals(
        Status.MISSED, trial(rate, inTime - 200, RESPONSE, List.of()).observation().status());
  }

  private String progress(RateTrial trial) {
    return TrialLine.of(trial, plan.slo().orElseThrow(), false);
  }

  private String render(OptionalLong found, RateTrial... trials) {
    return render(120, found, trials);
  }

  private String render(int width, OptionalLong found, RateTrial... trials) {
    VariantOutcome group =
        new VariantOutcome(
            plan.subjects().getFirst(), 0, List.of(trials), plan.slo(), found, Optional.empty());
    List<Observation> observations = Stream.of(trials).map(RateTrial::observation).toList();
    LoadAnswer answer =
        new LoadAnswer(
            LoadNames.of(plan.names().profile(), observations),
            new LoadOutcome(plan, List.of(group)).objectives(),
            observations);
    return LoadText.document(answer, LossEvidence.NONE, Optional.empty(), false)
        .render(TableStyle.plain().withWidth(width));
  }

  @Test
  void shouldNotPassAnyRateOfALogThatAcknowledgedLoneCommitsWithoutASync() {
    // With 4,096 in flight, the syncs of other processes would be enough for the count.
    further.put(Metric.DEVICE_SYNCS, 500).put(Metric.LONE_SYNCED_SHARE, 1);
    RateTrial sound = new RateTrial(withAcknowledged(100_000), false);
    assertEquals(Status.OK, sound.observation().status());
    OptionalLong found = OptionalLong.of(sound.ratePerSecond());
    assertTrue(render(found, sound).contains("group survives"));
    further.put(Metric.OWN_SYNCS, 0);
    RateTrial beside = new RateTrial(withAcknowledged(100_000), false);
    assertTrue(render(found, beside).contains("group promises to survive"));
    further.put(Metric.LONE_SYNCED_SHARE, 0.1);
    RateTrial unsynced = new RateTrial(withAcknowledged(100_000), false);
    assertEquals(Status.FAILED, unsynced.observation().status());
    assertNull(unsynced.response().maxNs(), "tune must not rank it");
    String text = render(found, sound, unsynced);
    assertTrue(text.contains("BROKEN") && !text.contains("group meets"), text);
  }

  @Test
  void shouldBlameOtherProcessesOnlyForAMissThatTheyCanExplain() {
    UsualConditions usual = UsualConditions.of(List.of(withAcknowledged(100_000)));
    assertFalse(usual.trial(withAcknowledged(60_000)).disturbed());
    further.put(Metric.CPU_COMPETITION_PERCENT, 50);
    assertTrue(usual.trial(withAcknowledged(60_000)).disturbed());
    assertFalse(usual.trial(withAcknowledged(1_000)).disturbed());
  }

  @Test
  void shouldNotPassARateThatOnlyThePageCacheHeld() {
    counts = Map.of(LoadMetrics.WRITE_BACK, 4_000_000_000L);
    assertEquals(Status.OK, withAcknowledged(100_000).status());
    counts = Map.of(LoadMetrics.WRITE_BACK, 9_000_000_000L);
    assertEquals(Status.MISSED, withAcknowledged(100_000).status());
  }

  @Test
  void shouldNameAWorkingCompilerButNotForAGrossOverload() {
    warmth = new WarmUpStats(0.2, 0, 100_000, false, null);
    assertTrue(withAcknowledged(100_000).cold());
    assertEquals(Limit.Cause.COMPILER, withAcknowledged(90_000).limit().cause());
    assertNotEquals(Limit.Cause.COMPILER, withAcknowledged(10_000).limit().cause());
  }

  private Observation withAcknowledged(long records) {
    return trial(20_000, records, Latency.none(), List.of()).observation();
  }

  @Test
  void shouldCountTheLongerMeasurementOfALowRateInAForecast() {
    LoadPlan usual = plan(Optional.empty(), List.of(100L));
    LoadPlan longer = plan(Optional.of(SloParser.parse("p99.9<2ms")), List.of(100L));

    assertEquals(30_000_000_000L, longer.windowNs(100));
    assertEquals(
        25_000_000_000L, new LoadEstimate(longer).timeNs() - new LoadEstimate(usual).timeNs());
    assertEquals(
        6 * new LoadEstimate(usual).maxBytes().orElseThrow(),
        new LoadEstimate(longer).maxBytes().orElseThrow());
  }

  @Test
  void shouldSayWhichRatePassesAndAnswerInOneSentence() {
    RateTrial passed = trial(20_000, 100_000, RESPONSE, List.of());
    assertEquals("p99 1.41 ms < 2 ms  passed", progress(passed));
    String text = render(OptionalLong.of(20_000), passed);
    assertTrue(
        text.contains("group meets the response time objective p99<2ms at up to 20,000/s here"),
        text);
    assertTrue(text.contains("Bottleneck at 20,000/s: none."), text);
    assertTrue(
        text.contains("20,000/s: 2 latencies above one hour were recorded as one hour"), text);
    assertTrue(text.contains("the sender waited 3 times because 4,096 records"), text);
    counts = Map.of("blockedSends", 1L);
    String once = render(OptionalLong.of(20_000), trial(20_000, 100_000, RESPONSE, List.of()));
    assertTrue(once.contains("the sender waited 1 time because"), once);
  }

  @Test
  void shouldAnswerFirstAndListTheRatesInAscendingOrder() {
    String text =
        render(
            OptionalLong.of(20_000),
            trial(40_000, 150_000, RESPONSE, List.of()),
            trial(20_000, 100_000, RESPONSE, List.of()));
    assertTrue(text.startsWith("group meets the response time objective"), text);
    assertTrue(text.indexOf(" 20,000 ") < text.indexOf(" 40,000 "), text);
  }

  @Test
  void shouldNameEachLimitOnceWithItsRates() {
    Latency slow = new Latency(612_000L, 14_000_000L, 15_000_000L, 16_000_000L, null);
    RateTrial missed = trial(40_000, 150_000, slow, List.of());
    String text =
        render(
            400,
            OptionalLong.empty(),
            trial(10_000, 50_000, slow, List.of()),
            trial(20_000, 100_000, slow, List.of()),
            missed);
    assertTrue(text.contains("Bottleneck at 20,000/s (also at 10,000): a paused machine."), text);
    assertTrue(text.contains("14.0 ms or more: paused machine 93, device 7."), text);
    assertEquals(Limit.Cause.SYNC_TIME, missed.observation().limit().cause());
  }

  @Test
  void shouldMarkAndFailAMissedRate() {
    RateTrial missed = trial(40_000, 150_000, RESPONSE, List.of());
    assertEquals("p99 1.41 ms < 2 ms  missed its rate  failed", progress(missed));
    String text = render(OptionalLong.empty(), missed);
    assertTrue(text.contains("<    40,000      30,000"), text);
    assertTrue(text.contains("< 40,000/s missed its rate: 75.0 %"), text);
    assertTrue(text.contains("group: no tested rate meets p99<2ms."), text);
  }

  @Test
  void shouldReportTwoPlateausInsteadOfOneMean() {
    List<Double> series =
        IntStream.range(0, 60).mapToObj(i -> (i < 40 ? 20_000.0 : 3_000.0) + i % 3).toList();
    RateTrial trial = trial(20_000, 100_000, RESPONSE, series);
    String text = render(OptionalLong.empty(), trial);
    assertTrue(text.contains("20,001/s for 40 s, then 3,001/s (burst credits"), text);
    assertEquals(40.0, trial.observation().metrics().get("plateauChangeAtSeconds"));
  }

  @Test
  void shouldKeepTheP90AndP95InTheObservation() {
    Latency response =
        new Latency(100_000L, 200_000L, 300_000L, 400_000L, 500_000L, 600_000L, null);
    RateTrial trial = trial(20_000, 100_000, response, List.of());
    assertEquals(response, trial.response());
    assertEquals(
        "p95 300 µs < 1 ms  passed", TrialLine.of(trial, SloParser.parse("p95<1ms"), false));
    assertTrue(
        TrialLine.of(trial, SloParser.parse("p95<1ms"), true)
            .endsWith("inconclusive (dropped syncs)"));
    assertEquals(
        "p90 200 µs >= 150 µs  failed", TrialLine.of(trial, SloParser.parse("p90<150us"), true));
  }

  @Test
  void shouldBeInconclusiveWithTooFewValues() {
    Latency few = new Latency(612_000L, null, null, 700_000L, "p99 needs 1,000");
    RateTrial trial = trial(20_000, 100_000, few, List.of());
    assertEquals("p99 needs 1,000 values  inconclusive", progress(trial));
    String text = render(OptionalLong.empty(), trial);
    assertTrue(
        text.contains("group: inconclusive whether a rate meets p99<2ms: 1 of 1 rates had"), text);
    assertTrue(text.contains("n/a"), text);
  }

  @Test
  void shouldNotCallAnObjectiveMissedWhereTheMachineWasDisturbed() {
    Latency late = new Latency(612_000L, 9_000_000L, 9_100_000L, 9_200_000L, null);
    RateTrial failed = trial(40_000, 200_000, late, List.of());
    RateTrial disturbed =
        new RateTrial(trial(20_000, 200_000, late, List.of()).observation(), true);
    assertEquals(Outcome.NOT_MET, outcome(failed));
    assertEquals(Outcome.INCONCLUSIVE, outcome(failed, disturbed), "a lower rate may meet it");
    assertEquals(Outcome.INCONCLUSIVE, outcome(disturbed));
  }

  private Outcome outcome(RateTrial... trials) {
    return new VariantOutcome(
            plan.subjects().getFirst(),
            0,
            List.of(trials),
            plan.slo(),
            OptionalLong.empty(),
            Optional.empty())
        .outcome();
  }

  @ParameterizedTest
  @ValueSource(ints = {60, 70, 80, 100})
  void shouldFitEveryTerminal(int width) {
    RateTrial missed = trial(40_000, 150_000, RESPONSE, List.of());
    String text =
        render(width, OptionalLong.of(20_000), trial(20_000, 99_999, RESPONSE, List.of()), missed);
    text.lines().forEach(line -> assertTrue(line.length() <= width, line));
    assertTrue(text.replaceAll(" +", " ").contains("< 40,000 30,000"), text);
  }

  @Test
  void shouldFitAScreen() {
    String text = render(OptionalLong.of(20_000), trial(20_000, 100_000, RESPONSE, List.of()));
    assertFalse(
        Arrays.stream(text.split("\n")).limit(6).anyMatch(line -> line.length() > 100), text);
  }

  @Test
  void shouldMeasureALowRateUntilItHasAP99UnlessTheUserGaveATime() {
    LoadPlan byDefault = plan(Optional.empty()).withLengthens(true);
    assertEquals(22_000_000_000L, byDefault.windowNs(50));
    assertEquals(5_000_000_000L, plan(Optional.empty()).windowNs(50));
  }

  @Test
  void shouldRepeatAWindowOnlyIfTheSystemTookMemoryAway() {
    Readings quiet = new Readings().put(Metric.WARM_UP_NS, 1).put(Metric.WARM_UP_COMMITS, 1);
    assertFalse(
        result(quiet, Map.of(UsualConditions.PAGE_REPORT_STALL, 900_000L)).hadMemoryTaken());
    assertTrue(
        result(quiet, Map.of(UsualConditions.PAGE_REPORT_STALL, 102_000_000L)).hadMemoryTaken());
    assertTrue(
        result(quiet.put(Metric.READ_BYTES_PER_SECOND, 116 << 20), Map.of()).hadMemoryTaken());
  }

  private static LoadResult result(Readings readings, Map<String, Long> counts) {
    TrialResult trial = new TrialResult(null, readings, RESPONSE, null, List.of(), Breakdown.NONE);
    return new LoadResult(trial, 0, RESPONSE, List.of(), counts, null);
  }

  @Test
  void shouldLengthenAWindowThatIsTooShortForTheObjective() {
    LoadPlan rare = plan(Optional.of(SloParser.parse("p99.9<2ms")));
    assertEquals(11_000_000_000L, rare.windowNs(1_000));
    assertEquals(5_000_000_000L, rare.windowNs(20_000));
    assertEquals(30_000_000_000L, rare.windowNs(1), "six times at most");
    assertEquals(5_000_000_000L, plan(Optional.empty()).windowNs(1));
  }
}
