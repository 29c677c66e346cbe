package org.ackmark.results;

import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.function.Function;

/** The quartiles of a value that was measured several times. */
public record Quartiles(double lower, double median, double upper) {

  /**
   * Returns the quartiles.
   *
   * @throws IllegalArgumentException if there are no values
   */
  public static Quartiles of(double... values) {
    double[] sorted = sorted(values);
    return new Quartiles(quantile(sorted, 0.25), middle(sorted), quantile(sorted, 0.75));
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

  /** Returns the middle value, or the mean of the two in the middle. */
  private static double middle(double[] sorted) {
    int middle = sorted.length / 2;
    return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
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
    double rank = share * (sorted.length - 1);
    int below = (int) rank;
    int above = Math.min(below + 1, sorted.length - 1);
    return sorted[below] + (rank - below) * (sorted[above] - sorted[below]);
  }
}
