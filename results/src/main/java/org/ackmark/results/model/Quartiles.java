package org.ackmark.results.model;

import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.Function;
import org.apache.commons.statistics.descriptive.Median;
import org.apache.commons.statistics.descriptive.Quantile;

/** The quartiles of a value that was measured several times. */
public record Quartiles(double lower, double median, double upper) {

  /**
   * Returns the quartiles.
   *
   * @throws IllegalArgumentException if there are no values
   */
  public static Quartiles of(double... values) {
    double[] sorted = sorted(values);
    return new Quartiles(
        quantile(sorted, 0.25),
        Median.withDefaults().evaluate(values.clone()),
        quantile(sorted, 0.75));
  }

  /** Returns the median of at least one value. */
  public static double medianOf(List<Double> values) {
    return medianOf(values, value -> value);
  }

  /** Returns the median of a field; null if any item lacks it, as the rest would be biased. */
  public static <T> Double medianOf(List<T> items, Function<T, ? extends Number> field) {
    if (items.isEmpty() || items.stream().anyMatch(it -> field.apply(it) == null)) {
      return null;
    }
    return of(items.stream().mapToDouble(it -> field.apply(it).doubleValue()).toArray()).median();
  }

  private static double[] sorted(double[] values) {
    if (values.length == 0) {
      throw new IllegalArgumentException("values=0");
    }
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    return sorted;
  }

  /** Returns the mean of the middle half of the values. */
  public static double midmean(double... values) {
    int trimmed = (values.length + 1) / 4;
    double[] sorted = sorted(values);
    DoubleSummaryStatistics middle = new DoubleSummaryStatistics();
    for (int i = trimmed; i < sorted.length - trimmed; i++) {
      middle.accept(sorted[i]);
    }
    return middle.getAverage();
  }

  /** Interpolates between two ranks. */
  public static double quantile(double[] sorted, double share) {
    return Quantile.withDefaults()
        .with(Quantile.EstimationMethod.HF7)
        .evaluate(sorted.length, i -> sorted[i], share);
  }
}
