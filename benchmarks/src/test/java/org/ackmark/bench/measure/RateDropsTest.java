package org.ackmark.bench.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RateDropsTest {
  private static final int SEEDS = 200;

  @ParameterizedTest
  @ValueSource(ints = {20, 60, 900})
  void shouldNotTakeNoiseForADrop(int intervals) {
    long found =
        IntStream.range(0, SEEDS)
            .filter(seed -> !RateDrops.in(List.of(noisy(seed, intervals, _ -> 3_000))).isEmpty())
            .count();
    assertTrue(found <= SEEDS / 50, "found=" + found);
  }

  @ParameterizedTest
  @CsvSource({"60, 30, 300", "60, 30, 1200", "900, 30, 300", "900, 885, 300"})
  void shouldNotMissOrMisplaceADropInNoise(int intervals, int at, double after) {
    long found =
        IntStream.range(0, SEEDS)
            .mapToObj(
                seed -> RateDrops.in(List.of(noisy(seed, intervals, i -> i < at ? 3_000 : after))))
            .filter(drops -> drops.stream().anyMatch(index -> Math.abs(index - at) <= 2))
            .count();
    assertTrue(found >= SEEDS * 0.95, "found=" + found);
  }

  @Test
  void shouldNotTakeAStallADipOrARiseForADrop() {
    assertEquals(List.of(), RateDrops.in(List.of(exact(i -> i < 55 ? 3_000 : 10))));
    assertEquals(List.of(), RateDrops.in(List.of(exact(i -> i < 20 || i >= 45 ? 3_000 : 300))));
    assertEquals(List.of(), RateDrops.in(List.of(exact(i -> i < 30 ? 300 : 3_000))));
  }

  @Test
  void shouldNotMissALimitThatSlowsOnlyLargeWrites() {
    assertEquals(
        List.of(25), RateDrops.in(List.of(exact(_ -> 3_000), exact(i -> i < 25 ? 2_000 : 500))));
  }

  @Test
  void shouldNotStopAtTheFirstOfTwoDrops() {
    assertEquals(
        List.of(20, 40), RateDrops.in(List.of(exact(i -> i < 20 ? 3_000 : i < 40 ? 600 : 300))));
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "0, 3", "30, 4", "90, 4", "117, 3"})
  void shouldNotMissACleanDropOfAFifthBesideAStall(int stallAt, int stalled) {
    for (int seed = 0; seed < SEEDS; seed++) {
      double[] rates = steady(seed, 120, i -> i < 60 ? 20_000 : 16_000);
      Arrays.fill(rates, stallAt, stallAt + stalled, 0);
      assertEquals(List.of(60), RateDrops.in(List.of(rates)));
    }
  }

  @Test
  void shouldNotTakeSlowDriftForADrop() {
    long found =
        IntStream.range(0, SEEDS).filter(seed -> deepest(drifting(seed)).isPresent()).count();
    assertTrue(found <= 1, "found=" + found);
  }

  @ParameterizedTest
  @ValueSource(doubles = {3_000, 0})
  void shouldNotMisstateTheCliffWhereBurstCreditsEnd(double after) {
    RateDrops.Step found = deepest(steady(1, 300, i -> i < 187 ? 20_000 : after)).orElseThrow();
    assertEquals(187, found.index());
    assertEquals(20_000, found.before(), 300);
    assertEquals(after, found.after(), 50);
  }

  @Test
  void shouldNotReportTheShallowerOfTwoDrops() {
    assertEquals(
        Optional.of(new RateDrops.Step(40, 2_000, 300)),
        deepest(exact(i -> i < 20 ? 3_000 : i < 40 ? 2_000 : 300)));
  }

  @Test
  void shouldNotFindADropInASteadyStalledOrShortSeries() {
    assertEquals(Optional.empty(), deepest(steady(1, 300, _ -> 20_000)));
    assertEquals(Optional.empty(), deepest(steady(1, 120, i -> i >= 60 && i < 64 ? 0 : 20_000)));
    assertEquals(Optional.empty(), deepest(exact(i -> i < 30 ? 3_000 : 2_800)));
    assertEquals(Optional.empty(), deepest(exact(_ -> 0)));
    assertEquals(Optional.empty(), deepest(steady(1, 15, i -> i < 8 ? 20_000 : 1_000)));
    assertEquals(Optional.empty(), RateDrops.deepest(List.of()));
  }

  private static Optional<RateDrops.Step> deepest(double[] rates) {
    return RateDrops.deepest(Arrays.stream(rates).boxed().toList());
  }

  private static double[] steady(int seed, int intervals, IntToDoubleFunction level) {
    Random random = new Random(seed);
    return IntStream.range(0, intervals)
        .mapToDouble(i -> level.applyAsDouble(i) * random.nextDouble(0.975, 1.025))
        .toArray();
  }

  /** Returns 120 rates with 10 % of noise and an autocorrelation of 0.8. */
  private static double[] drifting(int seed) {
    Random random = new Random(seed);
    double[] rates = new double[120];
    double wander = 0;
    for (int i = 0; i < rates.length; i++) {
      wander = 0.8 * wander + 0.06 * random.nextGaussian();
      rates[i] = 3_000 * (1 + wander);
    }
    return rates;
  }

  private static double[] exact(IntToDoubleFunction level) {
    return IntStream.range(0, 60).mapToDouble(level).toArray();
  }

  /**
   * Returns rates that drift by 15 %, correlated over some intervals; one interval in 50 has a
   * stall.
   */
  private static double[] noisy(int seed, int intervals, IntToDoubleFunction level) {
    Random random = new Random(seed);
    double[] rates = new double[intervals];
    double wander = 0;
    for (int i = 0; i < intervals; i++) {
      wander = 0.6 * wander + 0.12 * random.nextGaussian();
      rates[i] = level.applyAsDouble(i) * Math.exp(wander) * (random.nextInt(50) == 0 ? 0.3 : 1);
    }
    return rates;
  }
}
