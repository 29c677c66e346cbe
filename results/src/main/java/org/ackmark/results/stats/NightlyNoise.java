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

  /** With so many degrees of freedom, a benchmark needs no help from the rest of its suite. */
  private static final int ENOUGH_DEGREES = 20;

  /** One or two runs may be outliers, so they are tested against heavy tails: t with 3 or 6. */
  private static final int DEGREES_PER_LONE_RUN = 3;

  /** After so many runs a lone reference is believed, or a loss just after it would never fail. */
  private static final int LASTING_RUNS = 5;

  /** No outlier is believed beyond so many deviations, however large the suite. */
  private static final double MAX_OUTLIER = 25;

  private static final double CONFIDENCE = 0.95;

  /** Quantiles by degrees of freedom, of which there are few. Each costs a numerical search. */
  private static final Map<Double, Double> QUANTILES = new ConcurrentHashMap<>();

  /**
   * Estimates the noise from the latest values of a series, which is given oldest first.
   *
   * @param judged the number of latest values that may have a level of their own
   * @param minStep the largest difference that is never a step
   * @throws IllegalArgumentException if there are fewer than 3 other values, or one is not finite
   */
  public static NightlyNoise of(double[] series, int judged, double minStep) {
    Checks.values("series", series, 3 + judged);
    double[] values =
        Arrays.copyOfRange(series, Math.max(0, series.length - MAX_RUNS), series.length);
    double step = Math.max(minStep, STEP_IN_MEDIANS * medianDifference(values));
    double withinPieces = 0;
    double successive = 0;
    int pairs = 0;
    int start = 0;
    for (int i = 1; i <= values.length; i++) {
      boolean cut = i == values.length || i == values.length - judged;
      if (!cut && Math.abs(values[i] - values[i - 1]) <= step) {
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

  /**
   * Fills up the degrees of freedom of a short series with the noise of its suite, at most one for
   * each other benchmark. The deviation never falls, since this benchmark may be the noisiest.
   * After G. K. Smyth, "Linear Models and Empirical Bayes Methods" (2004).
   */
  public NightlyNoise among(int others, double theirDeviation) {
    double lent = Math.clamp(ENOUGH_DEGREES - degrees, 0, others);
    double squares = degrees * deviation * deviation + lent * theirDeviation * theirDeviation;
    double pooled = Math.sqrt(squares / (degrees + lent));
    return new NightlyNoise(Math.max(deviation, pooled), degrees + lent);
  }

  /** Returns the 95 % confidence interval of a difference between the means of so many runs. */
  public Interval interval(double difference, int before, int after) {
    double reach = reach() * weight(before, after);
    return new Interval(difference - reach, difference + reach);
  }

  /** Returns the two-sided p value of a difference between the means of so many runs. */
  public double pValue(double difference, int before, int after) {
    int runs = Math.min(before, after);
    boolean lone =
        runs <= 2 && after < LASTING_RUNS && Math.abs(difference) < MAX_OUTLIER * deviation;
    double error = deviation * weight(before, after);
    double tails = DEGREES_PER_LONE_RUN * runs;
    // Such tails have widened the estimated deviation, so their own scale is somewhat smaller.
    double outlier = lone ? Student.pValue(difference, error * tails / (tails + 1), tails) : 0;
    return Math.max(outlier, Student.pValue(difference, error, degrees));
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
