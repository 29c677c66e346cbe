package org.ackmark.results.baseline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import org.ackmark.results.Guarantee;
import org.ackmark.results.ResultsException;
import org.ackmark.results.ci.GateResult;
import org.ackmark.results.compare.Comparison;
import org.ackmark.results.compare.Margin;
import org.ackmark.results.compare.Margins;
import org.ackmark.results.compare.Outcome;
import org.ackmark.results.compare.SeriesComparison;
import org.ackmark.results.files.StoredRun;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Replays the nightly job: gate, and promote unless the gate failed. */
class NightsTest {
  private static final double NOISE = 0.03;
  private static final double[] FIVE_NIGHTS = {1, 1.02, 0.98, 1.01, 0.99};

  @TempDir private Path folder;
  private final Random random = new Random(Long.getLong("seed", 1));
  private final Night night = new Night();
  private StoredRun last;
  private String said;
  private BaselineGate gate;
  private BaselineStore store;

  @BeforeEach
  void open() {
    gate = new BaselineGate(folder.resolve("baselines"), "main");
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
    store.accept(last, "main");
    assertEquals(Outcome.REGRESSED, job(0.25), "the accepted level guards at once");
    for (int i = 0; i < 9; i++) {
      assertFalse(fails(job(noisy(0.5))), said);
    }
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
  void shouldRememberAStrongerGuaranteeUntilTheWeakerIsAccepted() {
    job(1);
    night.guarantee = Guarantee.PROCESS_CRASH;
    StoredRun weaker = Night.written(night.next(50), folder.resolve("weaker"));
    assertEquals(Guarantee.POWER_LOSS, store.latestPoints(weaker, "main").getFirst().guarantee());
    store.accept(weaker, "main");
    assertEquals(
        Guarantee.PROCESS_CRASH, store.latestPoints(night.next(50), "main").getFirst().guarantee());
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
    assertEquals(Outcome.REGRESSED, job(0.92 * 0.92), said);
    assertSaid("jdk.version from 25.0.1 to 25.0.3");
    assertSaid("jdk.version from 25.0.2 to 25.0.3");
  }

  @Test
  void shouldFailWhereALastingImprovementIsLost() {
    steady();
    assertEquals(Outcome.IMPROVED, job(1.4), said);
    assertEquals(Outcome.SAME, job(1), "one lucky night sets no level");
    assertEquals(0, firstFailure(3, _ -> 1.4), said);
    assertEquals(Outcome.REGRESSED, job(1), said);
  }

  @Test
  void shouldNotLowerTheLevelByAPlainPromotion() {
    steady();
    assertTrue(gate.caveat(last, night.now()).isEmpty());
    for (int i = 0; i < 8; i++) {
      assertEquals(Outcome.REGRESSED, job(noisy(0.7)), said);
      store.promote(last, "main");
    }
    assertTrue(gate.caveat(last, night.now()).orElseThrow().endsWith("--accept"));
    store.accept(last, "main");
    assertFalse(fails(job(0.7)), said);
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
  void shouldFailButNeverPassAgainstAnExpiredBaseline() {
    steady();
    night.day += 100;
    assertEquals(Outcome.REGRESSED, job(0.5), said);
    assertEquals(Outcome.INCONCLUSIVE, job(1), said);
    assertSaid("has expired");
    assertEquals(Outcome.SAME, job(1), said);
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
  void shouldFailTheTenthInconclusiveNightInARow() {
    steady();
    assertEquals(10, firstFailure(10, _ -> 0.915), said);
    assertSaid("inconclusive in 10 runs in a row");
    assertEquals(Outcome.FAILED, job(0.915), said);
    assertEquals(Outcome.SAME, job(1), said);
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
    night.cpu = "Xeon";
    assertEquals(Outcome.REGRESSED, job(0.5), said);
    assertSaid("if that is another machine");
    night.disk = "CM7";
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
    assertThrows(ResultsException.class, () -> store.promote(last, "main"));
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

  /** Prints the error rates of {@code -Dresults.nights=N} series, which are kept in memory. */
  @Test
  @Timeout(3600)
  @EnabledIfSystemProperty(named = "results.nights", matches = "\\d+")
  void shouldRarelyFailASteadySeriesAndRarelyMissADrift() {
    for (int benchmarks : new int[] {1, 4}) {
      assertTrue(simulate(benchmarks, NOISE, 10, 0, 30) < 0.05);
      simulate(benchmarks, 0.05, 10, 0, 30);
      simulate(benchmarks, 0.1, 10, 0, 30);
      simulate(benchmarks, 0.1, 35, 0, 30);
      assertTrue(simulate(benchmarks, NOISE, 10, 0.03, 7) > 0.9);
      assertTrue(simulate(benchmarks, NOISE, 10, 0.01, 22) > 0.9);
    }
  }

  /** Returns the share of series that fail. The first benchmark drifts after five steady nights. */
  private static double simulate(
      int benchmarks, double noise, int margin, double loss, int nights) {
    int seeds = Integer.getInteger("results.nights");
    Margins margins = Margins.all(new Margin(margin, "test"));
    Map<Integer, Integer> failedIn = new TreeMap<>();
    Map<Outcome, Integer> outcomes = new TreeMap<>();
    for (int seed = 0; seed < seeds; seed++) {
      Random random = new Random(new Random(seed).nextLong());
      Night night = new Night();
      List<StoredRun> series = new ArrayList<>();
      for (int n = loss == 0 ? 1 : -4; n <= nights; n++) {
        double[] speeds = new double[benchmarks];
        for (int i = 0; i < benchmarks; i++) {
          speeds[i] = Math.exp(noise * random.nextGaussian());
        }
        speeds[0] *= Math.pow(1 - loss, Math.max(0, n));
        StoredRun run = night.next(speeds);
        if (series.size() >= 3) {
          Outcome outcome = SeriesComparison.of(series, 0, run, margins, "").outcome();
          outcomes.merge(outcome, 1, Integer::sum);
          if (fails(outcome)) {
            failedIn.merge(n, 1, Integer::sum);
            break;
          }
        }
        series.add(run);
      }
    }
    int failed = failedIn.values().stream().mapToInt(Integer::intValue).sum();
    System.out.printf(
        "benchmarks=%s noise=%s margin=%s loss=%s: %s of %s series fail; nights %s; failed in %s%n",
        benchmarks, noise, margin, loss, failed, seeds, outcomes, failedIn);
    return failed / (double) seeds;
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
    last = Night.written(run, folder.resolve(night.day + "/out"));
    Outcome outcome = judged(last);
    if (!fails(outcome)) {
      store.promote(last, "main");
    }
    return outcome;
  }

  private Outcome judged(StoredRun run) {
    GateResult result = gate.judge(run, Margins.all(Margin.DEFAULT), night.now());
    said = result.problem();
    for (Comparison comparison : result.comparisons()) {
      said = comparison.notes() + " " + comparison.judged();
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
