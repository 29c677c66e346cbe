package org.ackmark.results.stats;

/**
 * A t test and an interval for a mean that stay valid however often one looks at them while values
 * arrive: a confidence sequence (Lai, Annals of Statistics 4, 1976; Wang and Ramdas,
 * arXiv:2310.03722). Values must be independent and roughly normal. Immutable.
 *
 * <p>The evidence against a mean is a likelihood ratio, averaged over a normal prior on the
 * effect's size. If that mean is true, the ratio ever reaches 1/α with a probability of at most α.
 */
public record SequentialMean(int count, double mean, double deviation) {
  /** Fewer values never give a 95 % interval. */
  public static final int MIN_VALUES = 4;

  /** Makes the test sharpest for effects of about two deviations, and so for five to ten values. */
  private static final double PRIOR_PRECISION = 0.25;

  /** Returns the p value of the hypothesis that the mean is 0. */
  public double pValue() {
    if (mean == 0) {
      return 1;
    }
    double signal = count * mean * mean;
    double noise = (count - 1) * deviation * deviation;
    double ratio = (noise + signal) / (noise + shrinkage() * signal);
    return Math.min(1, Math.pow(ratio, -count / 2.0) / Math.sqrt(shrinkage()));
  }

  /** Returns the means that the test does not reject; unbounded if there are too few values. */
  public Interval interval(double confidence) {
    double ratio = Math.pow((1 - confidence) * Math.sqrt(shrinkage()), -2.0 / count);
    if (ratio * shrinkage() >= 1) {
      return Interval.unbounded();
    }
    double radius =
        deviation * Math.sqrt((count - 1.0) / count * (ratio - 1) / (1 - ratio * shrinkage()));
    return new Interval(mean - radius, mean + radius);
  }

  /**
   * Returns Student's interval, which is about half as wide. It is valid for only one look, at a
   * count that the values did not choose.
   */
  public Interval lastInterval(double confidence) {
    if (count < MIN_VALUES) {
      return Interval.unbounded();
    }
    double radius = Student.critical(count - 1, confidence) * deviation / Math.sqrt(count);
    return new Interval(mean - radius, mean + radius);
  }

  private double shrinkage() {
    return PRIOR_PRECISION / (count + PRIOR_PRECISION);
  }
}
