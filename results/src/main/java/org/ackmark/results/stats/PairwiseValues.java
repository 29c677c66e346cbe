package org.ackmark.results.stats;

import java.util.Arrays;
import java.util.function.DoubleToLongFunction;
import org.ackmark.results.model.Checks;

/**
 * Computes order statistics over all pairs of sample values. Each pair contributes its average or
 * its difference, and this class finds the k-th smallest of these numbers. The pairs are never
 * stored, because n values form about n²/2 pairs. Instead, a binary search runs over the
 * representable {@code double} values, and each step counts pairs in one pass over the sorted
 * sample. The result is exact. Immutable.
 */
record PairwiseValues(long count, double min, double max, DoubleToLongFunction countAtMost) {

  /** Returns the Walsh averages: (vᵢ + vⱼ) / 2 for i ≤ j. */
  static PairwiseValues averages(double[] values) {
    double[] sorted = sorted(values);
    long n = sorted.length;
    return new PairwiseValues(
        n * (n + 1) / 2,
        sorted[0],
        sorted[sorted.length - 1],
        bound -> averagesAtMost(sorted, bound));
  }

  /** Returns the differences cⱼ − bᵢ of every candidate and every base value. */
  static PairwiseValues differences(double[] base, double[] candidate) {
    double[] from = sorted(base);
    double[] to = sorted(candidate);
    double min = to[0] - from[from.length - 1];
    double max = to[to.length - 1] - from[0];
    Checks.finite("candidate-base", min);
    Checks.finite("candidate-base", max);
    return new PairwiseValues(
        (long) from.length * to.length, min, max, bound -> differencesAtMost(from, to, bound));
  }

  double median() {
    double upper = ranked(count / 2 + 1);
    return count % 2 == 1 ? upper : average(ranked(count / 2), upper);
  }

  /** Returns the interval between the values of that rank from each end; unbounded for rank 0. */
  Interval between(long rank) {
    return rank == 0 ? Interval.unbounded() : new Interval(ranked(rank), ranked(count + 1 - rank));
  }

  /** Returns the value of that rank, counted from 1. */
  private double ranked(long rank) {
    long low = order(min);
    long high = order(max);
    while (low < high) {
      long middle = (low & high) + ((low ^ high) >> 1);
      if (countAtMost.applyAsLong(value(middle)) >= rank) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return value(low);
  }

  private static long averagesAtMost(double[] sorted, double bound) {
    long atMost = 0;
    int end = sorted.length;
    for (int i = 0; i < end; i++) {
      while (end > i && average(sorted[i], sorted[end - 1]) > bound) {
        end--;
      }
      atMost += end - i;
    }
    return atMost;
  }

  private static long differencesAtMost(double[] from, double[] to, double bound) {
    long atMost = 0;
    int end = 0;
    for (double start : from) {
      while (end < to.length && to[end] - start <= bound) {
        end++;
      }
      atMost += end;
    }
    return atMost;
  }

  /** Returns the average, rounded the same way whether or not the sum overflows. */
  private static double average(double a, double b) {
    double sum = a + b;
    return Double.isFinite(sum) ? sum / 2 : a / 2 + b / 2;
  }

  /** Maps a double to a long, preserving the order. */
  private static long order(double value) {
    long bits = Double.doubleToRawLongBits(value);
    return bits ^ ((bits >> 63) & Long.MAX_VALUE);
  }

  /** Inverts {@link #order}. Adding zero turns a negative zero into a positive one. */
  private static double value(long order) {
    return Double.longBitsToDouble(order ^ ((order >> 63) & Long.MAX_VALUE)) + 0.0;
  }

  private static double[] sorted(double[] values) {
    return Arrays.stream(values).sorted().toArray();
  }
}
