package org.ackmark.bench.machine.probe;

import java.util.Arrays;

/** The quartiles of a figure that was measured several times. */
public record Quartiles(double lower, double median, double upper) {

  /** Throws IllegalArgumentException if there are no values. */
  public static Quartiles of(double... values) {
    if (values.length == 0) {
      throw new IllegalArgumentException("values=0");
    }
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    return new Quartiles(quantile(sorted, 0.25), quantile(sorted, 0.5), quantile(sorted, 0.75));
  }

  /** Interpolates between two ranks: the median of an even count is the mean of two values. */
  private static double quantile(double[] sorted, double share) {
    double rank = share * (sorted.length - 1);
    int below = (int) rank;
    int above = Math.min(below + 1, sorted.length - 1);
    return sorted[below] + (rank - below) * (sorted[above] - sorted[below]);
  }
}
