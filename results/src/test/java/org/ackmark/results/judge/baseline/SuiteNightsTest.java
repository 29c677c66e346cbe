package org.ackmark.results.judge.baseline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.results.judge.compare.Acceptance;
import org.ackmark.results.judge.compare.Comparison;
import org.ackmark.results.judge.compare.Effect;
import org.ackmark.results.judge.compare.GateReplay;
import org.ackmark.results.judge.compare.Margin;
import org.ackmark.results.judge.compare.Margins;
import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.judge.compare.SeriesComparison;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Run;
import org.ackmark.results.stats.NightlyRule;
import org.ackmark.results.stats.Nights;
import org.ackmark.results.store.StoredRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Simulates the nightly job of a suite of JMH benchmarks, in memory. {@code -Dresults.nights=N}
 * sets the number of series behind each printed rate.
 */
@Timeout(3600)
class SuiteNightsTest {
  private static final int SERIES = Integer.getInteger("results.nights", 100);
  private static final long SEED = Long.getLong("seed", 1);
  private static final int BENCHMARKS = 100;

  /** The noise between nights. That of the first benchmark always has a deviation of 5 %. */
  enum Noise {
    NORMAL,
    /** From 1.7 to 15 %. */
    UNEQUAL,
    /** Student's t with four degrees of freedom. */
    HEAVY_TAILS;

    double next(Random random, int benchmark) {
      double scale =
          switch (this) {
            case NORMAL -> 1;
            case UNEQUAL -> Math.pow(3, (benchmark + 5) % 11 / 5.0 - 1);
            case HEAVY_TAILS -> 1 / Math.sqrt(random.nextExponential() + random.nextExponential());
          };
      return 0.05 * scale * random.nextGaussian();
    }
  }

  @Tag("deep")
  @ParameterizedTest
  @EnumSource
  void shouldRarelyFailASteadySuite(Noise noise) {
    assertTrue(failing("steady", noise, 3, 27, _ -> 1) <= 0.05);
  }

  @Tag("deep")
  @ParameterizedTest
  @EnumSource
  void shouldFailOneLossAmongManyWithinThreeNights(Noise noise) {
    double earliest = failing("step", noise, 3, 3, _ -> 0.7);
    double early = failing("step", noise, 6, 3, _ -> 0.7);
    if (noise == Noise.UNEQUAL) { // a few nights can't tell a quiet benchmark from a noisy one
      assertTrue(failing("step, within ten runs,", noise, 3, 10, _ -> 0.7) >= 0.85);
      assertTrue(failing("step, within ten runs,", noise, 6, 10, _ -> 0.7) >= 0.95);
    } else {
      assertTrue(earliest >= 0.85 && early >= 0.95);
    }
    assertTrue(failing("step", noise, 27, 3, _ -> 0.7) >= 0.95);
  }

  @Tag("deep")
  @ParameterizedTest
  @EnumSource
  void shouldFailOneSlowDriftAmongMany(Noise noise) {
    assertTrue(failing("drift", noise, 5, 30, n -> Math.pow(0.99, n)) >= 0.95);
  }

  @Test
  void shouldFailALastingLossThatFollowsAnAcceptance() {
    Job job = new Job(0, Noise.NORMAL, 12);
    job.accepted = List.of(new Acceptance(11, Set.of()));
    assertTrue(doubtsItsReference(job.firstFailure(0.6)));
  }

  @Test
  void shouldNotDoubtAReferenceOfSeveralRuns() {
    assertFalse(doubtsItsReference(new Job(0, Noise.NORMAL, 12).firstFailure(0.6)));
  }

  @Test
  void shouldFailAtOnceOnlyWhatNoOutlierExplains() {
    Job job = new Job(0, Noise.NORMAL, 12);
    assertEquals(Outcome.INCONCLUSIVE, job.night(0.6, 10).outcome());
    assertFalse(fails(job.night(0.88, 10).outcome()));
    assertEquals(Outcome.REGRESSED, new Job(0, Noise.NORMAL, 12).night(0.1, 10).outcome());
  }

  @Test
  @Tag("deep")
  void shouldPassANoisySuiteOnlyByAMarginThatItRulesOut() {
    Job job = new Job(0, Noise.UNEQUAL, 25);
    String said = job.night(1, 10).notes().getLast();
    assertTrue(
        said.matches(
            "\\d\\d? of 100 benchmarks shown to be steady enough for a limit of 10 %; noise widens"
                + " the limit of S.b.*"),
        said);
    Matcher limit = Pattern.compile("to (\\d+) % more time \\(effect -(\\d+) %\\)").matcher(said);
    assertTrue(limit.find(), said);
    double time = 1 + Integer.parseInt(limit.group(1)) / 100.0;
    assertEquals(100 * (1 - 1 / time), Integer.parseInt(limit.group(2)), 1, said);
    assertEquals(0, job.passing(10));
    assertTrue(job.passing(150) >= 7);
  }

  private static boolean doubtsItsReference(Comparison night) {
    List<Effect> failed = night.judged().stream().filter(it -> fails(it.outcome())).toList();
    return !failed.isEmpty()
        && failed.stream().allMatch(it -> String.valueOf(it.note()).contains("was lucky"));
  }

  /**
   * Returns the share of the series that fail. After the steady nights the first benchmark has the
   * given speed; if it is slower, only its own failure counts.
   */
  private static double failing(
      String name, Noise noise, int steady, int nights, IntToDoubleFunction speed) {
    int failed = 0;
    Map<Integer, Integer> failedIn = new TreeMap<>();
    for (int series = 0; series < SERIES; series++) {
      Random random = new Job(series, noise, 0).random;
      double[][] costs = new double[BENCHMARKS][steady + nights];
      for (int run = 0; run < steady + nights; run++) {
        int n = run - steady + 1;
        for (int i = 0; i < BENCHMARKS; i++) {
          costs[i][run] =
              -noise.next(random, i) - (i == 0 && n > 0 ? Math.log(speed.applyAsDouble(n)) : 0);
        }
        if (n > 0 && anyFails(costs, run + 1, speed.applyAsDouble(n) < 1 ? 1 : BENCHMARKS)) {
          failedIn.merge(n, 1, Integer::sum);
          failed++;
          break;
        }
      }
    }
    System.out.printf(
        "seed %s, %s, %s after %s runs: %s of %s series fail, by run %s%n",
        SEED, noise, name, steady, failed, SERIES, failedIn);
    return failed / (double) SERIES;
  }

  private static boolean anyFails(double[][] costs, int runs, int judged) {
    List<Nights> suite =
        Stream.of(costs)
            .map(it -> new Nights(Arrays.copyOf(it, runs), List.of(), Margin.DEFAULT.log()))
            .toList();
    NightlyRule rule = new NightlyRule(suite);
    return suite.stream().limit(judged).anyMatch(it -> rule.judge(it).failingRuns() > 0);
  }

  private static boolean fails(Outcome outcome) {
    return outcome.compareTo(Outcome.INCONCLUSIVE) < 0;
  }

  /** Gates each night, and promotes it unless it fails. */
  private static final class Job {
    private final List<Point> points =
        IntStream.range(0, BENCHMARKS)
            .mapToObj(i -> Point.ofJmh("S.b" + i, "S.b" + i + " thrpt", "thrpt", 1))
            .toList();
    private final List<StoredRun> promoted = new ArrayList<>();
    private final Night calendar = new Night();
    private final Random random;
    private final Noise noise;
    private List<Acceptance> accepted = List.of();

    Job(int series, Noise noise, int steadyNights) {
      this.random = new Random(new Random(SEED * 1_000_000 + series).nextLong());
      this.noise = noise;
      for (int n = 0; n < steadyNights; n++) {
        promoted.add(run(1));
      }
    }

    Comparison night(double speed, int marginPercent) {
      StoredRun run = run(speed);
      Margins margins = Margins.all(new Margin(marginPercent, "test"));
      Comparison comparison =
          SeriesComparison.of(
              new GateReplay(
                  Stream.concat(promoted.stream(), Stream.of(run)).toList(), accepted, margins),
              "");
      if (!fails(comparison.outcome())) {
        promoted.add(run);
      }
      return comparison;
    }

    Comparison firstFailure(double speed) {
      return IntStream.range(0, 12)
          .mapToObj(_ -> night(speed, 10))
          .filter(night -> fails(night.outcome()))
          .findFirst()
          .orElseThrow();
    }

    /** Returns how many of ten steady nights pass. */
    long passing(int marginPercent) {
      return IntStream.range(0, 10)
          .filter(_ -> night(1, marginPercent).outcome() == Outcome.SAME)
          .count();
    }

    private StoredRun run(double speed) {
      StoredRun empty = calendar.next();
      List<Observation> observations = new ArrayList<>();
      for (int i = 0; i < BENCHMARKS; i++) {
        double rate = (i == 0 ? speed : 1) * Math.exp(noise.next(random, i));
        observations.add(
            Observation.of(points.get(i), 0, i)
                .time(calendar.now(), 1)
                .metric("operationsPerSecond", rate)
                .ok());
      }
      Run run = empty.run().withProfile(JsonNodeFactory.instance.objectNode().put("jmhFile", ""));
      return new StoredRun(empty.path(), run, empty.environment(), observations, false);
    }
  }
}
