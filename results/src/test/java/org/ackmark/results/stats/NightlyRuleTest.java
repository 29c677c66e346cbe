package org.ackmark.results.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NightlyRuleTest {
  private final Random random = new Random(Long.getLong("seed", 1));

  private Nights nights(int steady, double noise, double... then) {
    double[] costs = new double[steady + then.length];
    Arrays.setAll(costs, i -> noise * random.nextGaussian() + (i < steady ? 0 : then[i - steady]));
    return new Nights(costs, List.of(), Math.log(1.1));
  }

  private static int failingRuns(Nights judged, Nights... others) {
    return new NightlyRule(Stream.concat(Stream.of(judged), Stream.of(others)).toList())
        .judge(judged)
        .failingRuns();
  }

  @Test
  void shouldFailALargeLossAtOnceUnlessTheSuiteHasOutliers() {
    Nights[] suite = Stream.generate(() -> nights(17, 0.03)).limit(299).toArray(Nights[]::new);
    Nights slower = nights(16, 0.03, Math.log(1.6));
    assertEquals(1, failingRuns(slower, suite));
    suite[0] = nights(14, 0.03, 0.4, 0, 0);
    assertEquals(0, failingRuns(slower, suite));
  }

  @Test
  void shouldNotForgetALossThatIsPromotedForMonths() {
    for (int steady : new int[] {3, 20}) {
      for (int bad = 4; bad < 100; bad++) {
        assertNotEquals(
            0,
            failingRuns(
                nights(steady, 0.01, DoubleStream.generate(() -> 0.16).limit(bad).toArray())));
      }
    }
  }

  @Test
  void shouldPassAMendedLossAndFailItsReturn() {
    assertEquals(0, failingRuns(nights(15, 0.01, 0.2, 0.2, 0)));
    assertEquals(3, failingRuns(nights(15, 0.01, 0.2, 0.2, 0, 0, 0.2, 0.2, 0.2)));
  }

  @Test
  void shouldNotTakeALossIntoAYoungReference() {
    assertNotEquals(
        0,
        failingRuns(nights(3, 0.002, 0.14, 0.22, 0.14, 0.22, 0.14, 0.22, 0.14, 0.22, 0.14, 0.22)));
    double[] interrupted = IntStream.range(0, 23).mapToDouble(i -> i == 2 ? 0 : 0.2).toArray();
    assertNotEquals(0, failingRuns(nights(3, 0.005, interrupted)));
  }

  @Test
  void shouldSeeALossThatChangingMachinesHide() {
    double[] machines = IntStream.range(0, 25).mapToDouble(i -> i % 3 == 1 ? 0.3 : 0).toArray();
    Nights[] suite =
        Stream.generate(() -> nights(0, 0.01, machines)).limit(9).toArray(Nights[]::new);
    assertEquals(0, failingRuns(nights(0, 0.01, machines), suite));
    Arrays.setAll(machines, i -> machines[i] + (i < 22 ? 0 : 0.25));
    assertEquals(0, failingRuns(nights(0, 0.01, machines)));
    assertEquals(3, failingRuns(nights(0, 0.01, machines), suite));
  }
}
