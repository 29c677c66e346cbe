package org.ackmark.results.judge.baseline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import org.ackmark.results.judge.compare.Comparison;
import org.ackmark.results.judge.compare.Margin;
import org.ackmark.results.judge.compare.Margins;
import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.judge.compare.Runs;
import org.ackmark.results.judge.gate.GateResult;
import org.ackmark.results.judge.history.Annotation;
import org.ackmark.results.judge.history.Histories;
import org.ackmark.results.judge.history.History;
import org.ackmark.results.judge.history.Series;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.show.gate.Headline;
import org.ackmark.results.show.gate.StepSummary;
import org.ackmark.results.show.report.HistoryPage;
import org.ackmark.results.store.StoredRun;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Replays the nightly job: gate, and promote unless the gate failed. */
class NightsTest {
  private static final double NOISE = 0.03;
  private static final double[] FIVE_NIGHTS = {1, 1.02, 0.98, 1.01, 0.99};

  @TempDir private Path folder;
  private final Random random = new Random(Long.getLong("seed", 1));
  private final Night night = new Night();
  private StoredRun last;
  private int runs;
  private String said;
  private GateResult result;
  private final Margin margin = Margin.DEFAULT;
  private BaselineGate gate;
  private BaselineStore store;

  @BeforeEach
  void open() {
    gate = new BaselineGate(Baselines.in(folder.resolve("baselines")), "main", "", null);
    store = new BaselineStore(folder.resolve("baselines"));
  }

  @Test
  void shouldStayGreenForThirtySteadyNights() {
    int passed = 0;
    for (int i = 0; i < 30; i++) {
      Outcome outcome = job(noisy(1));
      assertFalse(fails(outcome), said);
      passed += outcome == Outcome.SAME ? 1 : 0;
    }
    assertTrue(passed >= 10, "only " + passed + " nights passed");
    assertEquals(30, store.all().getFirst().runs().size());
  }

  @Test
  void shouldFailAnUpdateFromItsFirstNightUntilItIsAccepted() {
    for (int i = 0; i < 15; i++) {
      assertFalse(fails(job(noisy(1))), said);
    }
    night.kernel = "6.2";
    for (int i = 0; i < 5; i++) {
      assertEquals(Outcome.REGRESSED, job(noisy(0.5)), said);
      assertSaid("kernel.release from 6.1 to 6.2");
      assertSaid("/baselines --accept");
    }
    Night.acceptFailed(store, last);
    assertEquals(Outcome.REGRESSED, job(0.25), "the accepted level guards at once");
    assertSaid("the reference is only the run of 20");
    for (int i = 0; i < 9; i++) {
      assertFalse(fails(job(noisy(0.5))), said);
    }
  }

  @Test
  void shouldNotCallABenchmarkGuardedWhoseNoiseIsUnknown() {
    for (int i = 0; i < 3; i++) {
      job(1);
      Night.acceptFailed(store, last);
    }
    assertEquals(Outcome.INCONCLUSIVE, job(1), said);
    assertSaid("its noise is not known yet");
    assertSaid("0 of 1 benchmark shown to be steady enough");
  }

  @Test
  void shouldNameTheChangesOfAFollower() {
    night.follower = new Night();
    steady();
    assertFalse(said.contains("cyrene"), said);
    String before = last.environment().fingerprint();
    night.follower.disk = "CM7";
    night.follower.kernel = "6.2";
    night.follower.cpu = "Xeon";
    night.follower.jdk = "25.0.2";
    assertEquals(Outcome.REGRESSED, job(0.5), said);
    assertNotEquals(before, last.environment().fingerprint());
    assertSaid("followers.cyrene.targets[0].devices[0].model from PM9A3 to CM7");
    assertSaid("followers.cyrene.kernel.release from 6.1 to 6.2");
    assertSaid("followers.cyrene.cpu.model from EPYC to Xeon");
    assertSaid("followers.cyrene.jdk.version from 25.0.1 to 25.0.2");
  }

  @Test
  void shouldContinueASeriesThatDidNotRecordItsFollowers() {
    steady();
    night.follower = new Night();
    assertEquals(Outcome.REGRESSED, job(0.5), said);
    assertSaid("followers from absent to [cyrene]");
  }

  @Test
  void shouldFailADriftBeforeAFifthIsLost() {
    for (int i = 0; i < 23; i++) {
      assertFalse(fails(job(noisy(1))), said);
    }
    assertTrue(firstFailure(7, n -> noisy(Math.pow(0.97, n))) > 0, said);
  }

  @Test
  void shouldFailASlowDriftOfALatency() {
    night.metric = "p50Ns";
    steady();
    assertTrue(firstFailure(18, n -> noisy(Math.pow(0.99, n))) > 3, said);
  }

  @Test
  void shouldContinueTheSeriesAcrossAHarmlessChange() {
    steady();
    night.disk = "CM7";
    assertEquals(Outcome.SAME, job(1), said);
    assertSaid("model from PM9A3 to CM7");
    assertEquals(Outcome.SAME, job(1), said);
    assertEquals(Outcome.REGRESSED, job(0.7), said);
  }

  @Test
  void shouldAddUpTheLossesOfSeveralUpdates() {
    steady();
    night.jdk = "25.0.2";
    assertEquals(0, firstFailure(4, _ -> 0.92), said);
    night.jdk = "25.0.3";
    job(0.92 * 0.92);
    assertSaid("jdk.version from 25.0.2 to 25.0.3");
    assertTrue(firstFailure(2, _ -> 0.92 * 0.92) > 0, said);
    assertSaid("jdk.version from 25.0.1 to 25.0.3");
  }

  @Test
  void shouldFailWhereALastingImprovementIsLost() {
    steady();
    assertEquals(Outcome.IMPROVED, job(1.4), said);
    assertEquals(Outcome.SAME, job(1), "one lucky night sets no level");
    assertEquals(0, firstFailure(3, _ -> 1.4), said);
    assertEquals(3, firstFailure(3, _ -> 1), said);
  }

  @Test
  void shouldNotLowerTheLevelByAPlainPromotion() {
    steady();
    assertTrue(gate.caveat(last).isEmpty());
    for (int i = 0; i < 8; i++) {
      assertEquals(Outcome.REGRESSED, job(noisy(0.7)), said);
      store.promote(last, "main");
    }
    assertTrue(gate.caveat(last).orElseThrow().endsWith("--accept"));
    Night.acceptFailed(store, last);
    assertFalse(fails(job(0.7)), said);
  }

  @ParameterizedTest
  @ValueSource(doubles = {1.15, 1.2, 1.3, 1.5})
  void shouldNeitherPassSlowNightsNorLetThemLowerANoisyReference(double factor) {
    double[] good = {0.9, 1.08, 0.86, 0.99, 1.04, 1.07};
    Arrays.stream(good).forEach(this::stored);
    stored(good[0] / factor);
    double reference = reference();
    for (int i = 1; i < 3 * good.length; i++) {
      stored(good[i % good.length] / factor);
      assertTrue(result.outcome().compareTo(Outcome.INCONCLUSIVE) <= 0, said);
      assertTrue(reference() >= reference, said);
    }
  }

  @Test
  void shouldNotLetADriftFromTheFirstNightMoveTheReference() {
    for (int i = 0; i < 20; i++) {
      double speed = Math.pow(0.985, i);
      stored(speed);
      if (i >= 3) {
        assertEquals(0.985e5, reference(), 1, said);
        assertTrue(speed > 0.985 / 1.1 || result.outcome() != Outcome.SAME, said);
      }
    }
    assertEquals(Outcome.REGRESSED, result.outcome(), said);
  }

  private double reference() {
    return result.comparisons().getFirst().judged().getFirst().base();
  }

  @Test
  void shouldNotAbsorbARegressionIntoAYoungBaseline() {
    job(1);
    night.kernel = "6.2";
    assertEquals(Outcome.INCONCLUSIVE, job(0.7));
    assertSaid("is worse than the baseline");
    assertSaid("kernel.release from 6.1 to 6.2");
    assertTrue(firstFailure(4, n -> 0.7 + 0.01 * (n % 2)) > 0, said);
  }

  @Test
  void shouldOnlyMentionALongPause() {
    steady();
    night.day += 100;
    assertEquals(Outcome.REGRESSED, job(0.5), said);
    assertEquals(Outcome.SAME, job(1), said);
    assertSaid("the machine may have changed");
    assertEquals(Outcome.SAME, job(1), said);
    assertFalse(said.contains("may have changed"), said);
  }

  @Test
  void shouldNotTakeAMissedNightForAFailedOne() {
    for (int i = 0; i < 20; i++) {
      job(new double[] {1, 1.07, 0.93, 1.04, 0.96}[i % 5]);
    }
    job(0.885);
    job(0.89);
    night.day++;
    assertEquals(Outcome.INCONCLUSIVE, job(0.89), said);
  }

  @Test
  void shouldNameASecondSlowdownAndPutItFirst() {
    for (int i = 0; i < 20; i++) {
      double speed = 1 + i % 3 / 200.0;
      stored(i < 10 ? speed : speed / 10, i < 10 ? speed : speed * 0.85);
    }
    assertSaid("2 regressed (none new)");
    String second = night.now().plus(Duration.ofDays(1)).toString().substring(0, 10);
    stored(0.1, 0.3);
    assertSaid("2 regressed (1 new)");
    assertSaid("it got worse in 2 steps: -64.9 % in 21 of " + second);
    String summary = StepSummary.render(result, StepSummary.MAX_BYTES);
    assertTrue(summary.indexOf("REGRESSED (new) | log1") < summary.indexOf("log0"), summary);
    assertTrue(summary.contains("REGRESSED (new) | log1"), summary);
    Series first = Histories.read(folder.resolve("baselines"), null).regressions().getFirst();
    assertEquals(second, first.steps().getLast().firstBad().day());
    stored(0.1, 0.3);
    assertSaid("2 regressed (none new)");
  }

  @Test
  void shouldNameTheRunThatUndidAFix() {
    steady();
    for (int i = 0; i < 5; i++) {
      stored(0.5 + i / 1000.0);
      assertFalse(said.contains("again"), said);
    }
    stored(1);
    assertEquals(Outcome.SAME, result.outcome(), said);
    stored(0.5);
    assertSaid("fails again since 12 of 2026-02-12, after out-11 of 2026-02-11");
  }

  @Test
  void shouldSayThatAFastSpellHasMovedTheReference() {
    for (int i = 0; i < 15; i++) {
      stored((i < 10 ? 1 : 1.18) + i % 3 / 200.0);
      assertFalse(said.contains("reference moved"), said);
    }
    for (int i = 0; i < 3; i++) {
      stored(1);
    }
    assertEquals(Outcome.REGRESSED, result.outcome(), said);
    assertSaid("because the runs since 2026-02-11 were better; it is now back at the speed from");
  }

  @Test
  void shouldSaySinceWhenNoiseHasWidenedALimit() {
    for (int i = 0; i < 15; i++) {
      stored(1 + i % 3 / 200.0);
    }
    assertFalse(said.contains("widened"), said);
    for (int i = 0; i < 26; i++) {
      stored((i % 3 == 2 ? 1 : 0.5) + i % 4 / 400.0);
    }
    assertEquals(Outcome.INCONCLUSIVE, result.outcome(), said);
    assertSaid("since 2026-02-25, noise has widened its limit from 10 % to ");
  }

  @Test
  void shouldStoreWhatWasMeasuredBesideAFailedBenchmark() {
    for (double speed : FIVE_NIGHTS) {
      job(speed, speed, speed);
    }
    night.observation =
        (log, rate) ->
            log.variant().equals("log0")
                ? Runs.ok(log, null, 0, rate)
                : Observation.of(log, 0, 0).time(night.now(), 1).failed("exit 1");
    stored(0.8, 1, 1);
    assertSaid("2 failed or missing (2 new)");
    stored(0.8, 1, 1);
    stored(0.8, 1, 1);
    assertSaid("1 regressed (1 new), 2 failed or missing (none new)");
    assertEquals(
        "The run of 2026-02-08 has no result for 2 benchmarks; 1 open regression in 1 benchmark;"
            + " 1 new",
        new Headline(Histories.read(folder.resolve("baselines"), null)).text());
  }

  @Test
  void shouldNotHeadThePageOfABrokenGuaranteeWithAPass() {
    steady();
    CpuPool series = gate.continuedBy(night.next(5), Margins.all(margin));
    GateResult speed = gate.result(series, night.now());
    assertTrue(heading(series, speed).startsWith("No open regression"));
    assertEquals(
        "A guarantee is broken in the run of 2026-02-06",
        heading(series, speed.with(new Verdict.Failed("it lost a record"))));
  }

  private String heading(CpuPool series, GateResult verdict) {
    return new Headline(History.of(store, series, verdict)).text();
  }

  private void stored(double... speeds) {
    job(speeds);
    store.promote(last, "main");
  }

  @Test
  void shouldCompareWhatAChangedProfileStillMeasures() {
    for (double speed : FIVE_NIGHTS) {
      job(speed, speed);
    }
    night.seconds = 3;
    assertEquals(Outcome.REGRESSED, job(0.5), said);
    assertSaid("profile.seconds from 2 to 3");
    assertFalse(said.contains("profile.seed"), said);
    assertEquals(Outcome.SAME, job(1), "a removed benchmark is not missing: " + said);
    night.writers = 1;
    assertEquals(Outcome.INCONCLUSIVE, job(0.1), said);
    assertSaid("a new profile starts a new series");
  }

  @Test
  void shouldFailTheTenthNightWithoutAValue() {
    steady();
    night.observation =
        (log, _) -> Observation.of(log, 0, 0).time(night.now(), 1).metric("other", 1.0).ok();
    assertEquals(10, firstFailure(12, _ -> 1), said);
  }

  @Test
  void shouldNeitherPassNorFailALevelAtTheMargin() {
    steady();
    for (int i = 0; i < 12; i++) {
      assertEquals(Outcome.INCONCLUSIVE, job(0.912 + i % 2 * 0.006), said);
    }
    assertEquals(3, firstFailure(3, _ -> 0.8), said);

    assertEquals(Outcome.SAME, job(1), said);
  }

  @Test
  void shouldNotLeaveAnAcceptanceToASweeperOfUnusedFiles() throws IOException {
    steady();
    job(0.7);
    Path mark = Night.acceptFailed(store, last).resolve("accepted");
    FileTime longAgo = FileTime.fromMillis(0);
    Files.setAttribute(mark, "lastAccessTime", longAgo);
    open();
    assertEquals(Outcome.SAME, judged(night.next(0.7)), said);
    assertNotEquals(longAgo, Files.getAttribute(mark, "lastAccessTime"));
    Files.delete(mark);
    assertEquals(Outcome.REGRESSED, judged(night.next(0.7)), said);
  }

  @ParameterizedTest
  @CsvSource({
    "recovery, recoveryNs, 2",
    "snapshot, snapshotNs, 2",
    "store-reopen, reopenNs, 2",
    "append, appendsPerSecond, 0.5",
    "store-get, getsPerSecond, 0.5",
    "store-scan, scansPerSecond, 0.5"
  })
  void shouldJudgeABenchmarkWithoutCommits(String benchmark, String metric, double worse) {
    night.observation =
        (log, value) ->
            Observation.of(
                    new Point(
                        benchmark, log.variant(), log.guarantee(), 1, log.threadKind(), 0, null),
                    0,
                    0)
                .time(night.now(), 1)
                .metric(metric, value)
                .ok();
    steady();
    assertEquals(Outcome.SAME, job(1), said);
    assertEquals(Outcome.REGRESSED, job(worse), said);
  }

  @Test
  void shouldStartANewSeriesWithANewMethodVersion() {
    steady();
    night.method = 2;
    for (int i = 0; i < 3; i++) {
      assertEquals(Outcome.INCONCLUSIVE, job(0.5 + 0.001 * i), said);
      assertSaid("a new method version starts a new series");
    }
    assertEquals(Outcome.SAME, job(0.5), said);
    assertEquals(List.of(1, 2), store.all().stream().map(Baseline::methodVersion).toList());
  }

  @Test
  void shouldKeepTheLevelsOfMachinesApart() {
    steady();
    night.disk = "CM7";
    assertEquals(Outcome.REGRESSED, job(0.5), said);
    assertSaid("if that is another machine");
    night.cpu = "Xeon";
    night.kernel = "6.2";
    assertEquals(Outcome.INCONCLUSIVE, job(0.5), said);
    assertSaid("another machine starts a new series");
    night.cpu = "EPYC";
    night.disk = "Optane";
    assertEquals(0, firstFailure(4, _ -> 3), said);
    night.disk = "PM9A3";
    assertEquals(Outcome.SAME, job(1), "it continues its own series, not the latest: " + said);
  }

  @Test
  void shouldNotCompareARunWithItsOwnCopy() {
    job(1);
    job(1.01);
    job(0.99);
    assertEquals(Outcome.INCONCLUSIVE, judged(last));
    store.promote(last, "main");
    assertEquals(3, store.all().getFirst().runs().size());
    assertEquals(Outcome.SAME, job(1), said);
  }

  /** Released versions stored no links, and people copy runs by hand. */
  @Test
  void shouldNotJoinBaselinesThatWereStoredApart() {
    steady();
    night.kernel = "6.2";
    for (double speed : FIVE_NIGHTS) {
      StoredRun run = night.next(speed / 2);
      String setup = run.environment().fingerprint() + "_" + run.profileHash();
      Night.written(run, folder.resolve("baselines/" + setup + "/main/" + night.day));
    }
    assertEquals(Outcome.SAME, job(0.5), said);
    assertEquals(Outcome.REGRESSED, job(0.3), said);
  }

  @Test
  void shouldRejectADamagedLink() throws IOException {
    steady();
    night.kernel = "6.2";
    job(1);
    Path copy = store.of(last, "main").orElseThrow().runs().getLast().path();
    Files.writeString(copy.resolve("follows"), "../elsewhere");
    assertThrows(ResultsException.class, () -> job(1));
  }

  @Test
  void shouldTakeASecondSpeedForNoise() {
    for (int i = 0; i < 25; i++) {
      assertFalse(fails(job(i % 5 == 3 ? 0.77 : 1 + i % 2 / 100.0)), said);
    }
    assertEquals(0, firstFailure(3, _ -> 0.77), said);
    assertTrue(firstFailure(3, _ -> 0.45) > 0, said);
  }

  @Test
  void shouldOutvoteALuckyFirstNightAndSaySo() {
    job(1.4);
    StoredRun first = last;
    steady();
    assertEquals(0, firstFailure(3, n -> 1 + n / 100.0), said);
    assertEquals(Outcome.INCONCLUSIVE, result.outcome(), said);
    assertSaid("perhaps by luck");
    store.accept(first, "main", List.of());
    assertEquals(Outcome.REGRESSED, job(1), said);
  }

  @Test
  void shouldKeepASuspicionWhenAnotherLossIsAccepted() throws IOException {
    for (double speed : FIVE_NIGHTS) {
      job(speed, speed);
    }
    assertEquals(Outcome.REGRESSED, job(0.4, 0.8), said);
    Path copy = Night.acceptFailed(store, last);
    Night.acceptFailed(store, last);
    assertEquals(Outcome.INCONCLUSIVE, job(0.4, 0.8), said);
    assertEquals(Outcome.REGRESSED, job(0.4, 0.8), said);

    Files.writeString(copy.resolve("accepted"), ""); // as version 1.0.0 wrote it
    assertEquals(Outcome.SAME, job(0.4, 0.8), said);
  }

  @Test
  void shouldKeepTheOrderOfRunsWithOneDate() {
    steady();
    for (int i = 0; i < 6; i++) {
      night.day--;
      job(1 + i / 1000.0);
    }
    night.day--;
    assertEquals(Outcome.REGRESSED, job(0.5), said);
    Night.acceptFailed(store, last);
    assertEquals(Outcome.SAME, job(0.5), said);
  }

  @Test
  void shouldSayInOneLineThatASuiteHasMovedAndNameTheRunAsHistoryDoes() {
    for (int i = 0; i < 15; i++) {
      double speed = i < 12 ? 1 : 0.8;
      assertFalse(String.valueOf(said).contains("together") && i <= 12, said);
      job(noisy(speed), noisy(speed), noisy(speed), noisy(speed), noisy(1));
    }
    String day = night.now().minus(Duration.ofDays(2)).toString().substring(0, 10);
    assertSaid("4 of 5 benchmarks became slower together on " + day);
    assertSaid("the first bad run is out-13 of " + day);
    assertEquals(
        Collections.nCopies(4, "13"),
        Histories.read(folder.resolve("runs"), null).searched(0).series().stream()
            .flatMap(it -> it.changes().stream())
            .map(it -> it.runAfter())
            .toList());
  }

  @Test
  void shouldJudgeTheResponseTimeAtEachRate() {
    night.observation =
        (log, ns) -> {
          int block = log.variant().equals("log0") ? 0 : 1;
          Parameters rate = Parameters.of(Map.of("ratePerSecond", 100L << block));
          return Observation.of(
                  new Point(Point.LOAD, "group", log.guarantee(), 1, log.threadKind(), 0, rate),
                  block,
                  0)
              .time(night.now(), 1)
              .metric("responseP99Ns", ns)
              .ok();
        };
    for (double time : FIVE_NIGHTS) {
      job(time, time);
    }
    assertEquals(Outcome.SAME, job(1, 1), said);
    assertEquals(Outcome.REGRESSED, job(1, 100), said);
    assertEquals(
        List.of("group load at 200/s"),
        gate.toAccept(last, Margins.all(margin)).stream().map(Point::title).toList());
  }

  @Test
  void shouldPassTheRunThatWasJustAccepted() {
    steady();
    assertEquals(Outcome.REGRESSED, job(0.5), said);
    Night.acceptFailed(store, last);
    assertEquals(Outcome.SAME, judged(last), said);
    assertSaid("was accepted");
  }

  @Test
  void shouldShowTheGatesRegressionInTheHistoryOfItsBaseline() {
    steady();
    night.kernel = "6.2";
    String day = night.now().plus(Duration.ofDays(1)).toString().substring(0, 10);
    for (int i = 0; i < 4; i++) {
      assertEquals(Outcome.REGRESSED, job(0.5), said);
      store.promote(last, "main");
    }
    assertSaid(" of " + day + ", after out-5");
    History history =
        Histories.read(folder.resolve("baselines"), null)
            .searched(0)
            .annotated(List.of(new Annotation(day, "<b>&", null)));
    String page = HistoryPage.render(history, "test");

    assertEquals(1, history.series().size());
    assertTrue(history.series().getFirst().regression().orElseThrow().contains(day + ", after"));
    assertTrue(
        page.contains(">1 open regression in 1 benchmark<") && page.contains("from 6.1 to 6.2"));
    assertTrue(page.contains("&lt;b&gt;&amp;") && !page.contains("<b>"));

    Night.acceptFailed(store, last);
    assertEquals(List.of(), Histories.read(folder.resolve("baselines"), null).regressions());
  }

  private void steady() {
    for (double speed : FIVE_NIGHTS) {
      assertFalse(fails(job(speed)), said);
    }
  }

  /** Returns the first of so many nights that fails, counted from 1; 0 if none does. */
  private int firstFailure(int nights, IntToDoubleFunction speed) {
    for (int n = 1; n <= nights; n++) {
      if (fails(job(speed.applyAsDouble(n)))) {
        return n;
      }
    }
    return 0;
  }

  private Outcome job(double... speeds) {
    StoredRun run = night.next(speeds);
    last = Night.written(run, folder.resolve("runs/" + ++runs));
    Outcome outcome = judged(last);
    if (!fails(outcome)) {
      store.promote(last, "main");
    }
    return outcome;
  }

  private Outcome judged(StoredRun run) {
    result = gate.result(gate.continuedBy(run, Margins.all(margin)), night.now());
    said = result.problem();
    for (Comparison comparison : result.comparisons()) {
      said = result.sentence() + " " + comparison.notes() + " " + comparison.judged();
    }
    return result.outcome();
  }

  private static boolean fails(Outcome outcome) {
    return outcome == Outcome.REGRESSED || outcome == Outcome.FAILED;
  }

  private double noisy(double speed) {
    return speed * Math.exp(NOISE * random.nextGaussian());
  }

  private void assertSaid(String words) {
    assertTrue(said.contains(words), said);
  }
}
