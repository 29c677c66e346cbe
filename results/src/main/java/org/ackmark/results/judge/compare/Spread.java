package org.ackmark.results.judge.compare;

import java.util.Arrays;
import org.ackmark.results.model.Quartiles;

/** Computes the mean, the median and the standard deviation of a sample. */
final class Spread {
  private Spread() {}

  /** Returns the median of at least one value. */
  static double median(double[] values) {
    return Quartiles.of(values).median();
  }

  /** Returns the sample standard deviation; 0 for a single value. */
  static double standardDeviation(double[] values) {
    double mean = mean(values);
    double squares = Arrays.stream(values).map(v -> (v - mean) * (v - mean)).sum();
    return values.length < 2 ? 0 : Math.sqrt(squares / (values.length - 1));
  }

  static double mean(double[] values) {
    return Arrays.stream(values).average().orElse(0);
  }
}
