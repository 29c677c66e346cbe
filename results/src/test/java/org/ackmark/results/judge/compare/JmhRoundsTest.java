package org.ackmark.results.judge.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.store.jmh.JmhFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/**
 * Simulates jobs with 20 benchmarks, of which the first varies by 7 % and the others by 2 %. Each
 * job is judged twice on the same values: with and without settling benchmarks early.
 */
class JmhRoundsTest {
  private static final Margins MARGINS = Margins.all(Margin.DEFAULT);
  private static final int JOBS = Integer.getInteger("jobs", 6);
  private static final int BENCHMARKS = 20;

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"0, 1", "0, 1.09", "0, 1.25", "1, 1.09", "1, 1.105", "1, 1.15", "1, 0.8"})
  void shouldNotErrMoreOftenForSettlingBenchmarksEarly(int changed, double factor) {
    Tally whole = new Tally();
    Tally settling = new Tally();
    for (int job = 0; job < JOBS; job++) {
      Random random = new Random(Long.getLong("seed", 1) * 1_000_003 + job);
      List<StoredRun> files = new ArrayList<>();
      IntFunction<StoredRun> file =
          index -> {
            while (files.size() <= index) {
              files.add(measured(random, changed, files.size() % 2 == 0 ? 1 : factor));
            }
            return files.get(index);
          };
      whole.add(job(file, false));
      settling.add(job(file, true));
    }
    System.out.printf(
        "%s benchmark x %s, whole suite: %s; settling: %s%n",
        changed == 0 ? "the noisy" : "a quiet", factor, whole, settling);
    boolean slower = factor > 1.1;
    assertTrue(settling.errors(slower) <= whole.errors(slower), settling + " against " + whole);
    assertTrue(factor != 1 || 2 * settling.forks < whole.forks, settling + " against " + whole);
  }

  /**
   * Three rounds pass each of these with a confidence of 99.6 %, as they might a lucky slow one.
   */
  @ParameterizedTest
  @CsvSource({"1.5, 0.01, 2", "0.5, 0.01, 1", "0.1, 5, 2"})
  void shouldNotSettleABenchmarkThatHasOnlyJustPassed(double spread, double loss, int open) {
    JmhRounds rounds = JmhRounds.of(null, null);
    for (int round = 0; round < JmhRounds.MIN_ROUNDS; round++) {
      rounds =
          rounds.plus(
              beside(100 + spread * round, round), beside(100 + loss + spread * round, round));
    }
    assertEquals(open, rounds.settle(MARGINS).unsettled().size());
  }

  @ParameterizedTest
  @CsvSource({"16, false", "1, true"})
  void shouldNotAdviseAMarginThatHidesALikelyRegression(double loss, boolean advised) {
    JmhRounds rounds = JmhRounds.of(null, null);
    for (int round = 0; round < JmhRounds.MIN_ROUNDS; round++) {
      double time = 96 + 4 * round;
      rounds =
          rounds.plus(
              file(JmhFile.result("get", "avgt", "us/op", time)),
              file(JmhFile.result("get", "avgt", "us/op", time + loss)));
    }
    Effect effect = rounds.compared(MARGINS).judged().getFirst();
    assertEquals(Outcome.INCONCLUSIVE, effect.outcome());
    assertEquals(advised, effect.note().contains("would pass"), effect::note);
  }

  private StoredRun beside(double time, int round) {
    return file(
        JmhFile.result("quiet", "avgt", "us/op", 100 + round / 100.0),
        JmhFile.result("noisy", "avgt", "us/op", 100 + round * 30),
        JmhFile.result("close", "avgt", "us/op", time));
  }

  @Test
  void shouldSettleAMethodOnlyWithAllItsParametersAndGroupMembers() {
    JmhRounds rounds = JmhRounds.of(null, null);
    for (int round = 0; round < JmhRounds.MIN_ROUNDS; round++) {
      assertEquals(List.of(), rounds.settle(MARGINS).unsettled());
      rounds = rounds.plus(mixed(round, 0), mixed(round, 0.01));
    }
    assertEquals(
        List.of("com.example.Maps.sized", "com.example.Maps.group"),
        rounds.settle(MARGINS).unsettled());
  }

  private StoredRun mixed(int round, double offset) {
    double quiet = 100 + round / 10.0 + offset;
    double noisy = 100 + round * 30 + offset;
    ObjectNode large = JmhFile.result("sized", "avgt", "us/op", noisy);
    large.putObject("params").put("size", "large");
    return file(
        JmhFile.result("quiet", "avgt", "us/op", quiet),
        JmhFile.result("sized", "avgt", "us/op", quiet),
        large,
        JmhFile.result("group", "avgt", "us/op", quiet),
        JmhFile.result("group:get", "avgt", "us/op", noisy));
  }

  private static JmhRounds job(IntFunction<StoredRun> file, boolean settles) {
    JmhRounds rounds = JmhRounds.of(null, null);
    while (rounds.needMore(MARGINS)) {
      rounds = settles ? rounds.settle(MARGINS) : rounds;
      List<String> asked = rounds.unsettled();
      int next = 2 * rounds.base().size();
      rounds = rounds.plus(only(asked, file.apply(next)), only(asked, file.apply(next + 1)));
    }
    return rounds;
  }

  private static StoredRun only(List<String> methods, StoredRun all) {
    return all.with(
        all.observations().stream()
            .filter(it -> methods.isEmpty() || methods.contains(it.point().benchmark()))
            .toList());
  }

  private StoredRun measured(Random random, int changed, double factor) {
    ObjectNode[] results = new ObjectNode[BENCHMARKS];
    for (int i = 0; i < BENCHMARKS; i++) {
      double noise = Math.exp((i == 0 ? 0.07 : 0.02) * random.nextGaussian());
      results[i] = JmhFile.result("m" + i, "avgt", "us/op", noise * (i == changed ? factor : 1));
    }
    return file(results);
  }

  private StoredRun file(ObjectNode... results) {
    return StoredRun.skim(JmhFile.write(folder.resolve("round.json"), results));
  }

  private static final class Tally {
    private final Map<Outcome, Integer> outcomes = new EnumMap<>(Outcome.class);
    private long forks;

    void add(JmhRounds job) {
      outcomes.merge(job.compared(MARGINS).outcome(), 1, Integer::sum);
      forks += job.base().stream().mapToInt(it -> it.observations().size()).sum();
    }

    int errors(boolean slower) {
      return outcomes.getOrDefault(slower ? Outcome.SAME : Outcome.REGRESSED, 0)
          + outcomes.getOrDefault(Outcome.FAILED, 0);
    }

    @Override
    public String toString() {
      return outcomes + " with " + forks / JOBS + " forks of each build";
    }
  }
}
