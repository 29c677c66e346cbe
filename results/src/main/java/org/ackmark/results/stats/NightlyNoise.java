package org.ackmark.results.stats;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.ackmark.results.model.Quartiles;

/**
 * The noise between the runs of one benchmark. Immutable.
 *
 * @param deviation the standard deviation of one run, which rare outliers hardly raise
 * @param degrees its degrees of freedom; 0 if nothing is known
 * @param worst how far the slowest run lay from its level
 */
public record NightlyNoise(double deviation, int degrees, double worst) {
  /** Older runs say little about today's machine. */
  static final int MAX_RUNS = 30;

  /** A speed is usual if one run in five has it, or is slower. */
  static final double USUAL = 0.8;

  /** An outlier counts as at most so many times the usual distance from the level. */
  private static final double MAX_OUTLIER = 2.5;

  /** A benchmark with fewer degrees of freedom gets the rest from its suite. */
  private static final int ENOUGH_DEGREES = 40;

  /** A deviation with one degree of freedom is hardly ever too low by more than this factor. */
  private static final double MAX_UNDERESTIMATE = 24;

  /** Quantiles by degrees of freedom, of which there are few. Each costs a numerical search. */
  private static final Map<Integer, Double> QUANTILES = new ConcurrentHashMap<>();

  /**
   * Estimates the noise within levels, so that a step does not hide itself.
   *
   * @param costs oldest first; higher is worse
   * @param ends the index at which each level ends, ascending
   */
  static NightlyNoise of(double[] costs, List<Integer> ends) {
    double[] found = new double[Collections.max(ends) - Math.max(0, ends.getLast() - MAX_RUNS)];
    int count = 0;
    int degrees = 0;
    int from = Math.max(0, ends.getLast() - MAX_RUNS);
    for (int end : ends) {
      if (end - from > 1) {
        double level = Quartiles.midmean(Arrays.copyOfRange(costs, from, end));
        for (int i = from; i < end; i++) {
          found[count++] = costs[i] - level;
        }
        degrees += end - from - 1;
      }
      from = Math.max(from, end);
    }
    if (degrees == 0) {
      return new NightlyNoise(0, 0, 0);
    }
    double[] offsets = Arrays.copyOf(found, count);
    double[] distances = new double[count];
    Arrays.setAll(distances, i -> Math.abs(offsets[i]));
    Arrays.sort(offsets);
    Arrays.sort(distances);
    // A fast run raises no alarm, so a second speed must be more frequent to count on that side.
    double usual =
        Math.max(Quartiles.quantile(offsets, USUAL), Quartiles.quantile(distances, 2.0 / 3));
    double squares = 0;
    for (double distance : distances) {
      double capped = Math.min(distance, MAX_OUTLIER * usual);
      squares += capped * capped;
    }
    return new NightlyNoise(Math.sqrt(squares / degrees), degrees, offsets[offsets.length - 1]);
  }

  /**
   * Raises the noise of a short series towards that of its suite, since a few runs may agree by
   * chance. It never falls. After G. K. Smyth, "Linear Models and Empirical Bayes Methods" (2004).
   */
  NightlyNoise among(int others, double theirDeviation) {
    if (degrees == 0) {
      return this;
    }
    int lent = Math.clamp(ENOUGH_DEGREES - degrees, 0, others);
    double believed =
        Math.clamp(theirDeviation, deviation, deviation * (1 + MAX_UNDERESTIMATE / degrees));
    double squares = degrees * deviation * deviation + lent * believed * believed;
    return new NightlyNoise(Math.sqrt(squares / (degrees + lent)), degrees + lent, worst);
  }

  /** Returns the 95 % interval of a difference, whose standard error is so many deviations. */
  public Interval interval(double difference, double weight) {
    if (degrees == 0) {
      return Interval.unbounded();
    }
    double reach =
        deviation * weight * QUANTILES.computeIfAbsent(degrees, it -> Student.critical(it, 0.95));
    return new Interval(difference - reach, difference + reach);
  }

  /** Returns the two-sided p value of such a difference, as if the noise were normal. */
  public double pValue(double difference, double weight) {
    return degrees == 0 ? 1 : Student.pValue(difference, deviation * weight, degrees);
  }
}
