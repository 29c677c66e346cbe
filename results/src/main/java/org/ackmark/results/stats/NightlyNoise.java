package org.ackmark.results.stats;

import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.ackmark.results.Checks;

/**
 * The noise between the runs of a series, estimated so that a step or a drift in the series does
 * not pass for noise and hide itself. Immutable.
 *
 * <p>The series is cut at its steps. The estimate is the standard deviation within the pieces or,
 * if that gives a narrower interval, the one from successive differences, which a drift hardly
 * changes. Choosing makes intervals slightly too narrow.
 *
 * @param deviation the standard deviation of one run
 * @param degrees its degrees of freedom, which need not be whole
 */
public record NightlyNoise(double deviation, double degrees) {
  /** Older runs say little about today's machine. */
  private static final int MAX_RUNS = 30;

  /** Normal noise exceeds five times its median difference less than once in 1,000 runs. */
  private static final double STEP_IN_MEDIANS = 5;

  private static final double CONFIDENCE = 0.95;

  /** Quantiles by degrees of freedom, of which there are few. Each costs a numerical search. */
  private static final Map<Double, Double> QUANTILES = new ConcurrentHashMap<>();

  /**
   * Estimates the noise from the latest values of a series, which is given oldest first.
   *
   * @param margin the largest difference that is never a step
   * @throws IllegalArgumentException if there are fewer than 2 values, or one is not finite
   */
  public static NightlyNoise of(double[] series, double margin) {
    Checks.values("series", series, 2);
    double[] values =
        Arrays.copyOfRange(series, Math.max(0, series.length - MAX_RUNS), series.length);
    double step = Math.max(margin, STEP_IN_MEDIANS * medianDifference(values));
    double withinPieces = 0;
    double successive = 0;
    int pairs = 0;
    int start = 0;
    for (int i = 1; i <= values.length; i++) {
      if (i < values.length && Math.abs(values[i] - values[i - 1]) <= step) {
        successive += Math.pow(values[i] - values[i - 1], 2);
        pairs++;
      } else {
        withinPieces += squares(Arrays.copyOfRange(values, start, i));
        start = i;
      }
    }
    NightlyNoise plain = new NightlyNoise(Math.sqrt(withinPieces / pairs), pairs);
    // Neighbouring differences share a value, so they are worth fewer degrees (Satterthwaite).
    NightlyNoise local =
        new NightlyNoise(Math.sqrt(successive / pairs / 2), 2.0 * pairs * pairs / (3 * pairs - 1));
    return local.reach() < plain.reach() ? local : plain;
  }

  /** Returns the 95 % confidence interval of a difference between the means of so many runs. */
  public Interval interval(double difference, int before, int after) {
    double reach = reach() * weight(before, after);
    return new Interval(difference - reach, difference + reach);
  }

  /** Returns the two-sided p value of a difference between the means of so many runs. */
  public double pValue(double difference, int before, int after) {
    return Student.pValue(difference, deviation * weight(before, after), degrees);
  }

  private double reach() {
    return deviation
        * QUANTILES.computeIfAbsent(degrees, _ -> Student.critical(degrees, CONFIDENCE));
  }

  private static double weight(int before, int after) {
    return Math.sqrt(1.0 / before + 1.0 / after);
  }

  /** Returns the lower median, so that one step among three runs is still seen. */
  private static double medianDifference(double[] values) {
    double[] differences = new double[values.length - 1];
    Arrays.setAll(differences, i -> Math.abs(values[i + 1] - values[i]));
    Arrays.sort(differences);
    return differences[(differences.length - 1) / 2];
  }

  private static double squares(double[] values) {
    double mean = Arrays.stream(values).average().orElseThrow();
    return Arrays.stream(values).map(value -> (value - mean) * (value - mean)).sum();
  }
}
