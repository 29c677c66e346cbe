package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.profile.ProfileReader;
import org.ackmark.results.stats.PairedRatio;
import org.ackmark.results.stats.RateInterval;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Simulates the blocks of {@code tradeoffs} on a machine whose speed drifts, and counts how often
 * an interval holds the true value. All rows are equally fast, at a rate of 1.
 */
class CoverageTest {
  private static final int RUNS = 1_000;
  private static final double NOISE = 0.1; // of the machine, and as much again of each window
  private static final double WINDOW_S = 0.45; // with its gap
  private static final double PRECISE = 1.15;
  private static final Profile PROFILE = ProfileReader.read("tradeoffs");
  private static final List<Point> ROWS = PROFILE.withoutLoneWriters().points();

  private final Random random = new Random(11);

  /** What ends a run before its last block. */
  enum Stop {
    NEVER,
    /** The windows of a slow machine take longer, so its run has fewer blocks. */
    AT_DEADLINE,
    /** The product must not do this. */
    WHEN_PRECISE
  }

  /**
   * The shares of runs whose interval holds the true value.
   *
   * @param ofRun for the mean rate of the machine during the run
   * @param ofLongRun for its mean rate over all time
   * @param bias the mean logarithm of the estimated rate
   */
  private record Coverage(double ofRun, double ofLongRun, double ofRatio, double bias) {}

  /** The machine keeps a share of 1/e of its deviation after {@code memoryS}. */
  private Coverage simulate(double memoryS, Stop stop) {
    double[] sums = new double[4];
    double kept = Math.exp(-WINDOW_S / memoryS);
    for (int run = 0; run < RUNS; run++) {
      Map<Point, Map<Integer, Double>> rates = new HashMap<>();
      DoubleSummaryStatistics speeds = new DoubleSummaryStatistics();
      double speed = NOISE * random.nextGaussian();
      double elapsedS = 0;
      Schedule schedule = Schedule.of(ROWS, PROFILE.blocks(), random.nextLong());
      for (int block = 0;
          block < PROFILE.blocks() && !stops(stop, block, elapsedS, rates);
          block++) {
        for (Point row : schedule.blocks().get(block)) {
          speed = kept * speed + NOISE * Math.sqrt(1 - kept * kept) * random.nextGaussian();
          speeds.accept(speed);
          elapsedS += WINDOW_S / Math.exp(speed);
          rates
              .computeIfAbsent(row, _ -> new HashMap<>())
              .put(block, Math.exp(speed + NOISE * random.nextGaussian()));
        }
      }
      RateInterval rate = interval(rates);
      PairedRatio ratio =
          PairedRatio.of(rates.get(ROWS.getFirst()), rates.get(ROWS.getLast())).orElseThrow();
      sums[0] += holds(rate.low(), Math.exp(speeds.getAverage()), rate.high());
      sums[1] += holds(rate.low(), 1, rate.high());
      sums[2] += holds(ratio.low(), 1, ratio.high());
      sums[3] += Math.log(rate.median());
    }
    Coverage found = new Coverage(sums[0] / RUNS, sums[1] / RUNS, sums[2] / RUNS, sums[3] / RUNS);
    System.out.println("memory=" + memoryS + " s, stop=" + stop + ": " + found);
    return found;
  }

  private static boolean stops(
      Stop stop, int blocks, double elapsedS, Map<Point, Map<Integer, Double>> rates) {
    return blocks >= 3
        && switch (stop) {
          case NEVER -> false;
          case AT_DEADLINE -> elapsedS > 4 * ROWS.size() * WINDOW_S;
          case WHEN_PRECISE -> interval(rates).high() < PRECISE * interval(rates).median();
        };
  }

  private static RateInterval interval(Map<Point, Map<Integer, Double>> rates) {
    return RateInterval.of(
        rates.get(ROWS.getFirst()).values().stream().mapToDouble(Double::doubleValue).toArray());
  }

  private static int holds(double low, double value, double high) {
    return low <= value && value <= high ? 1 : 0;
  }

  /** In 1,000 runs, a true share of 95 % shows as at least 93 % in 997 of 1,000 cases. */
  @ParameterizedTest
  @CsvSource({
    "0.01, NEVER",
    "5, NEVER",
    "60, NEVER",
    "0.01, AT_DEADLINE",
    "5, AT_DEADLINE",
    "60, AT_DEADLINE"
  })
  void shouldNotBeBiasedByADriftOrADeadline(double memoryS, Stop stop) {
    Coverage found = simulate(memoryS, stop);

    assertTrue(found.ofRun >= 0.93 && found.ofRatio >= 0.93, found.toString());
    assertEquals(0, found.bias, 0.01);
  }

  @Test
  void shouldFindTheNarrowIntervalsOfARowThatStopsWhenItLooksPrecise() {
    assertTrue(simulate(0.01, Stop.WHEN_PRECISE).ofRun < 0.93);
  }
}
