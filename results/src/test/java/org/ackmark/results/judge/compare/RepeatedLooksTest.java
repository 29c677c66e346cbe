package org.ackmark.results.judge.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.ackmark.results.judge.compare.Runs.Change;
import org.ackmark.results.model.GateQuestion;
import org.ackmark.results.model.Observation;
import org.ackmark.results.stats.SequentialMean;
import org.ackmark.results.stats.SignedRank;
import org.ackmark.results.store.StoredRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** Wrong verdicts of a run that looks at its results after each block. */
class RepeatedLooksTest {
  private static final int RUNS = Integer.getInteger("results.looks", 100);
  private static final int MAX_BLOCKS = 24;
  private static final double NOISE_OF_AN_ARM = 0.03;

  /** A hundred runs can't tell 5 % from 9 %, so the next test checks that rate more closely. */
  @ParameterizedTest
  @CsvSource({
    "10, 1, SAME, 95, 100",
    "10, 0.85, REGRESSED, 95, 100",
    "10, 0.909, SAME, 0, 10",
    "3, 1, SAME, 90, 100",
    "3, 1, REGRESSED, 0, 1",
    "3, 0.9708, SAME, 0, 10",
    "3, 0.93, REGRESSED, 80, 100"
  })
  @Tag("deep")
  void shouldKeepItsErrorRates(
      double margin, double factor, Outcome outcome, int minPercent, int maxPercent) {
    long count =
        IntStream.range(0, RUNS)
            .filter(seed -> firstVerdict(seed, margin, factor) == outcome)
            .count();
    String found =
        "margin=%s factor=%s: %s in %s of %s".formatted(margin, factor, outcome, count, RUNS);
    System.out.println(found);
    assertTrue(
        100 * count >= minPercent * (long) RUNS && 100 * count <= maxPercent * (long) RUNS, found);
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 8, 24, 60})
  @Tag("deep")
  void shouldPassALossAtTheMarginAtMostFiveTimesInAHundred(int lastLook) {
    SplittableRandom random = new SplittableRandom(1);
    int passed = 0;
    for (int run = 0; run < 4_000; run++) {
      double[] gains = DoubleStream.generate(random::nextGaussian).limit(lastLook).toArray();
      boolean early =
          IntStream.range(2, lastLook)
              .anyMatch(n -> mean(Arrays.copyOf(gains, n)).interval(0.95).low() > 0);
      passed += early || mean(gains).lastInterval(0.95).low() > 0 ? 1 : 0;
    }

    assertTrue(passed <= 200, "passed=" + passed);
  }

  @Test
  void shouldMissTheMeanSeldomWhereAFixedIntervalMissesItOften() {
    SplittableRandom random = new SplittableRandom(1);
    int sequential = 0;
    int fixed = 0;
    for (int run = 0; run < 400; run++) {
      double[] values = DoubleStream.generate(random::nextGaussian).limit(30).toArray();
      List<double[]> looks =
          IntStream.rangeClosed(2, 30).mapToObj(n -> Arrays.copyOf(values, n)).toList();
      sequential += looks.stream().allMatch(RepeatedLooksTest::holdsZero) ? 0 : 1;
      fixed +=
          looks.stream().allMatch(it -> SignedRank.centerInterval(it, 0.95).contains(0)) ? 0 : 1;
    }
    assertTrue(sequential <= 20 && fixed > 40, "sequential=" + sequential + " fixed=" + fixed);
  }

  private static SequentialMean mean(double[] values) {
    return new SequentialMean(
        values.length,
        Arrays.stream(values).average().orElseThrow(),
        Spread.standardDeviation(values));
  }

  private static boolean holdsZero(double[] values) {
    SequentialMean mean = mean(values);
    assertEquals(mean.pValue() >= 0.05, mean.interval(0.95).contains(0));
    assertEquals(values.length >= SequentialMean.MIN_VALUES, mean.interval(0.95).bounded());
    return mean.pValue() >= 0.05;
  }

  @Test
  void shouldNotMissTheBlocksOfABenchmarkThatWasDecidedEarly() {
    StoredRun run = Runs.paired(List.of(Runs.GROUP, Runs.SYNC), 1, 12, 0.01, arms(1));
    Predicate<Observation> measured = it -> it.block() < 8 || it.point().equals(Runs.SYNC);
    assertEquals(Outcome.SAME, outcome(run, measured, new GateQuestion(10.0, 1, 1)));
    assertEquals(Outcome.FAILED, outcome(run, measured, new GateQuestion(10.0, 0, 1)));
  }

  private static Outcome firstVerdict(long seed, double margin, double factor) {
    StoredRun run =
        Runs.paired(
            new SplittableRandom(seed).nextLong(), MAX_BLOCKS, NOISE_OF_AN_ARM, arms(factor));
    return IntStream.rangeClosed(1, MAX_BLOCKS)
        .mapToObj(n ->
            outcome(
                n < MAX_BLOCKS ? run : outOfTime(run),
                it -> it.block() < n,
                new GateQuestion(margin, 1, 1)))
        .filter(outcome -> outcome != Outcome.INCONCLUSIVE)
        .findFirst()
        .orElse(Outcome.INCONCLUSIVE);
  }

  @Test
  void shouldGiveTheLastLookOnlyToWhatWasMeasuredUntilTheLimit() {
    StoredRun run = Runs.paired(List.of(Runs.GROUP, Runs.SYNC), 1, 8, NOISE_OF_AN_ARM, arms(1));
    Predicate<Observation> measured = it -> it.block() < 7 || it.point().equals(Runs.SYNC);
    GateQuestion question = new GateQuestion(3.0, 1, 1);

    List<Effect> early = compared(run, measured, question).judged();
    List<Effect> late = compared(outOfTime(run), measured, question).judged();

    for (int i = 0; i < early.size(); i++) {
      assertEquals(
          early.get(i).point().equals(Runs.SYNC),
          late.get(i).lowPercent() > early.get(i).lowPercent());
    }
    assertEquals(2, early.size());
  }

  @Test
  void shouldNotTakeBlocksOfOneJvmForIndependent() {
    long counted = IntStream.range(0, 50).filter(seed -> passesWithKeptJvms(seed, 4)).count();
    long ignored = IntStream.range(0, 50).filter(seed -> passesWithKeptJvms(seed, 1)).count();

    assertTrue(counted <= 3 && ignored > 6, "counted=" + counted + " ignored=" + ignored);
  }

  /** The candidate lies just beyond the margin, and each JVM repeats its value in four blocks. */
  private static boolean passesWithKeptJvms(long seed, int blocksPerJvm) {
    StoredRun jvms =
        Runs.paired(new SplittableRandom(seed).nextLong(), 8, NOISE_OF_AN_ARM, arms(0.9708));
    List<Observation> blocks = new ArrayList<>();
    for (int block = 0; block < 32; block++) {
      for (Observation of : jvms.observations()) {
        if (of.block() == block / 4) {
          blocks.add(Runs.ok(of.point(), of.arm(), block, of.cost().commitsPerSecond()));
        }
      }
    }
    StoredRun run = Runs.stored("kept", jvms.run().startedAt(), blocks, jvms.run().arms());
    return outcome(outOfTime(run), _ -> true, new GateQuestion(3.0, 1, blocksPerJvm))
        == Outcome.SAME;
  }

  private static StoredRun outOfTime(StoredRun run) {
    return new StoredRun(
        run.path(), run.run().withOutOfTime(true), run.environment(), run.observations(), false);
  }

  private static Change[] arms(double factor) {
    return new Change[] {
      new Change(Runs.BASE, 1), new Change(Runs.CANDIDATE, factor), new Change(Runs.CONTROL, 1)
    };
  }

  private static Outcome outcome(
      StoredRun run, Predicate<Observation> measured, GateQuestion question) {
    return compared(run, measured, question).outcome();
  }

  private static Comparison compared(
      StoredRun run, Predicate<Observation> measured, GateQuestion question) {
    ObjectNode profile = (ObjectNode) run.run().profile().deepCopy();
    question.putInto(profile);
    StoredRun part =
        new StoredRun(
            run.path(),
            run.run().withProfile(profile),
            run.environment(),
            run.observations().stream().filter(measured).toList(),
            false);
    return Runs.compared(
        part, Runs.CANDIDATE, Margins.all(new Margin(question.marginPercent(), "test")));
  }
}
