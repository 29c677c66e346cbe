package org.ackmark.results.stats;

/**
 * A confidence interval, bounds included. A bound is infinite where there are too few values for
 * the requested confidence. Immutable.
 *
 * @param low the lower bound, in the unit of the values
 * @param high the upper bound, never below {@code low}
 */
public record Interval(double low, double high) {
  /**
   * Checks the order of the bounds.
   *
   * @throws IllegalArgumentException if a bound is not a number or the lower is above the upper
   */
  public Interval {
    if (!(low <= high)) {
      throw new IllegalArgumentException("low=" + low + ", high=" + high);
    }
  }

  /** Returns the interval of all numbers, which results from too few values. */
  public static Interval unbounded() {
    return new Interval(Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);
  }

  public boolean contains(double value) {
    return low <= value && value <= high;
  }

  public boolean bounded() {
    return Double.isFinite(low) && Double.isFinite(high);
  }
}
