package org.ackmark.bench.systems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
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
