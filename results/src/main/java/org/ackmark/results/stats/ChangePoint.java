package org.ackmark.results.stats;

/**
 * A position at which the mean of a time series shifts. Immutable.
 *
 * @param index index of the first value after it
 * @param meanBefore mean of the values since the previous change point
 * @param meanAfter mean of the values up to the next change point
 * @param pValue p value of Student's t test between the two
 */
public record ChangePoint(int index, double meanBefore, double meanAfter, double pValue) {

  /** Returns the change as a percentage of the earlier mean; 0 if that mean is 0. */
  public double changePercent() {
    return 100 * relative(meanBefore, meanAfter);
  }

  /** Returns the larger of the two relative changes, forward and backward. */
  public double magnitude() {
    double forward = Math.abs(relative(meanBefore, meanAfter));
    return Math.max(forward, Math.abs(relative(meanAfter, meanBefore)));
  }

  private static double relative(double from, double to) {
    return from == 0 ? 0 : to / from - 1;
  }
}
