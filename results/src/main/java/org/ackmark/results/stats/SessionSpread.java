package org.ackmark.results.stats;

import org.ackmark.results.model.Checks;

/**
 * Compares two small sets of benchmark runs (sessions), a base and a candidate, with Student's t
 * test. Each run contributes one value, because the variation within a run does not predict the
 * result of the next run. To compare ratios, pass the logarithms of the values.
 *
 * <p>If there are several candidate runs, the variances of both sets are pooled. A single candidate
 * run has no variance, so it is compared with a prediction interval computed from the base runs.
 * For m base runs with standard deviation sd, the standard error is sd·√(1/m + 1).
 *
 * <p>Source: Student, "The Probable Error of a Mean", Biometrika 6 (1908). Pure and thread-safe.
 */
public final class SessionSpread {
  private static final int MIN_BASE_SESSIONS = 2;

  private SessionSpread() {}

  /**
   * Returns the confidence interval of candidate minus base, in the unit of the values. Without any
   * spread it is a single point.
   *
   * @throws IllegalArgumentException if there are fewer than 2 base sessions or no candidate, a
   *     value is not finite, or the confidence is not between 0 and 1
   */
  public static Interval effect(
      double[] baseSessions, double[] candidateSessions, double confidence) {
    Comparison scaled = compared(baseSessions, candidateSessions);
    Checks.share("confidence", confidence);
    PowerOfTwoScale scale = scaled.scale;
    double reach = Student.critical(scaled.degrees, confidence) * scaled.error;
    return new Interval(scale.up(scaled.difference - reach), scale.up(scaled.difference + reach));
  }

  /**
   * Returns the two-sided p value of no difference. Without any spread it is 1 if the means are
   * equal and 0 if they are not.
   *
   * @throws IllegalArgumentException if there are fewer than 2 base sessions or no candidate, or a
   *     value is not finite
   */
  public static double pValue(double[] baseSessions, double[] candidateSessions) {
    Comparison scaled = compared(baseSessions, candidateSessions);
    return Student.pValue(scaled.difference, scaled.error, scaled.degrees);
  }

  /** A difference of means with its standard error and degrees of freedom. */
  private record Comparison(PowerOfTwoScale scale, double difference, double error, int degrees) {}

  /**
   * Pools both sides. A single candidate adds no squares or degrees, so it needs no special case.
   */
  private static Comparison compared(double[] baseSessions, double[] candidateSessions) {
    Checks.values("baseSessions", baseSessions, MIN_BASE_SESSIONS);
    Checks.values("candidateSessions", candidateSessions, 1);
    PowerOfTwoScale scale = PowerOfTwoScale.of(baseSessions, candidateSessions);
    double[] base = scale.down(baseSessions);
    double[] candidate = scale.down(candidateSessions);

    int degrees = base.length + candidate.length - 2;
    double squares = squares(base) + squares(candidate);
    double error = Math.sqrt(squares / degrees * (1.0 / base.length + 1.0 / candidate.length));
    return new Comparison(scale, mean(candidate) - mean(base), error, degrees);
  }

  /** Averages the distances from the first value, so that equal values have exactly no spread. */
  private static double mean(double[] values) {
    double first = values[0];
    double sum = 0;
    for (double value : values) {
      sum += value - first;
    }
    return first + sum / values.length;
  }

  private static double squares(double[] values) {
    double mean = mean(values);
    double sum = 0;
    for (double value : values) {
      sum += (value - mean) * (value - mean);
    }
    return sum;
  }
}
