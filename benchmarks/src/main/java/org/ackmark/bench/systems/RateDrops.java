package org.ackmark.bench.systems;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds where a disk's rate fell and stayed low. Pure.
 *
 * <p>A significance test does not work here: the rate of a shared disk drifts, so successive values
 * are not independent, and a long series always has significant steps. A drop must instead be
 * large, and nearly all values after it must lie below most of those before.
 */
final class RateDrops {
  /** The minimum length of a plateau; a shorter dip is a stall. */
  static final int MIN_INTERVALS = 8;

  /** The median after a drop is at most this share of the median before. */
  private static final double MAX_SHARE_LEFT = 0.7;

  private static final double NEARLY_ALL = 0.9;
  private static final double LOWER_QUARTILE = 0.25;
  private static final double MEDIAN = 0.5;

  private RateDrops() {}

  private record Drop(int index, double shareLeft) {}

  /**
   * Returns the first interval after each drop, in order. A drop in one of the series suffices: a
   * limit on bandwidth may slow only the large writes.
   *
   * @param series positive rates of the same intervals
   */
  static List<Integer> in(List<double[]> series) {
    return series.isEmpty() ? List.of() : in(series, 0, series.getFirst().length);
  }

  private static List<Integer> in(List<double[]> series, int from, int to) {
    Optional<Drop> deepest =
        series.stream()
            .flatMap(rates -> drop(Arrays.copyOfRange(rates, from, to)).stream())
            .min(Comparator.comparingDouble(Drop::shareLeft));
    if (deepest.isEmpty()) {
      return List.of();
    }
    int index = from + deepest.get().index();
    List<Integer> drops = new ArrayList<>(in(series, from, index));
    drops.add(index);
    drops.addAll(in(series, index, to));
    return drops;
  }

  private static Optional<Drop> drop(double[] rates) {
    if (rates.length < 2 * MIN_INTERVALS) {
      return Optional.empty();
    }
    int index = bestSplit(rates);
    double[] before = Arrays.stream(rates, 0, index).sorted().toArray();
    double[] after = Arrays.stream(rates, index, rates.length).sorted().toArray();
    double shareLeft = quantile(after, MEDIAN) / quantile(before, MEDIAN);
    boolean apart = quantile(after, NEARLY_ALL) < quantile(before, LOWER_QUARTILE);
    return apart && shareLeft <= MAX_SHARE_LEFT
        ? Optional.of(new Drop(index, shareLeft))
        : Optional.empty();
  }

  /** Returns the downward step that fits the logarithms of the rates best, by least squares. */
  private static int bestSplit(double[] rates) {
    int count = rates.length;
    double mean = Arrays.stream(rates).map(Math::log).average().orElseThrow();
    double excess = 0;
    double bestFit = Double.NEGATIVE_INFINITY;
    int best = MIN_INTERVALS;
    for (int index = 1; index <= count - MIN_INTERVALS; index++) {
      excess += Math.log(rates[index - 1]) - mean;
      double fit = excess / Math.sqrt((double) index * (count - index));
      if (index >= MIN_INTERVALS && fit > bestFit) {
        bestFit = fit;
        best = index;
      }
    }
    return best;
  }

  private static double quantile(double[] sorted, double share) {
    return sorted[(int) (share * sorted.length)];
  }
}
