package org.ackmark.bench.measure;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Detects sustained drops in a time series of throughput. Has no side effects.
 *
 * <p>A drop is reported when two conditions hold. First, nearly all values after the drop are lower
 * than most values before it. Second, the median throughput falls by at least 30 %, or by at least
 * 15 % if the throughput is steady both before and after the drop.
 *
 * <p>A statistical significance test would not work here. The throughput of a shared disk drifts,
 * so successive values are not independent, and such a test would find a change in every long
 * series.
 */
public final class RateDrops {
  /** The minimum length of a plateau; a shorter dip is a stall. */
  private static final int MIN_INTERVALS = 8;

  /** The median after a large drop is at most this share of the median before. */
  private static final double MAX_SHARE_LEFT = 0.7;

  /** The same for a drop between two steady plateaus. */
  private static final double MAX_STEADY_SHARE_LEFT = 0.85;

  /** Plateaus are steady if the drop is this many times the interdecile range of each. */
  private static final double MIN_SPREADS = 2;

  /** Lower rates count as this share of the mean, because 0 has no logarithm. */
  private static final double MIN_SHARE_OF_MEAN = 0.001;

  private static final double NEARLY_ALL = 0.9;
  private static final double LOWER_QUARTILE = 0.25;
  private static final double MEDIAN = 0.5;

  private RateDrops() {}

  private record Drop(int index, double shareLeft) {}

  /**
   * The mean rates of the plateaus on both sides of a drop.
   *
   * @param index the first interval after the drop
   */
  public record Step(int index, double before, double after) {}

  /** Returns the drop that leaves the smallest share of the rate; empty if there is none. */
  public static Optional<Step> deepest(List<Double> series) {
    double[] rates = series.stream().mapToDouble(Double::doubleValue).toArray();
    List<Integer> bounds = new ArrayList<>(in(List.of(rates)));
    bounds.addFirst(0);
    bounds.addLast(rates.length);
    List<Step> steps = new ArrayList<>();
    for (int i = 1; i < bounds.size() - 1; i++) {
      int at = bounds.get(i);
      steps.add(
          new Step(at, mean(rates, bounds.get(i - 1), at), mean(rates, at, bounds.get(i + 1))));
    }
    return steps.stream().min(Comparator.comparingDouble(step -> step.after / step.before));
  }

  /**
   * Returns the first interval after each drop, in order. A drop in one of the series suffices: a
   * limit on bandwidth may slow only the large writes.
   *
   * @param series rates of the same intervals, which may be 0
   */
  public static List<Integer> in(List<double[]> series) {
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
    return List.copyOf(drops);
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
    double fall = quantile(before, MEDIAN) - quantile(after, MEDIAN);
    boolean steady = fall > MIN_SPREADS * Math.max(spread(before), spread(after));
    return apart && shareLeft <= (steady ? MAX_STEADY_SHARE_LEFT : MAX_SHARE_LEFT)
        ? Optional.of(new Drop(index, shareLeft))
        : Optional.empty();
  }

  /** Returns the downward step that fits the logarithms of the rates best, by least squares. */
  private static int bestSplit(double[] rates) {
    int count = rates.length;
    double least = Math.max(Double.MIN_NORMAL, MIN_SHARE_OF_MEAN * mean(rates, 0, count));
    double[] logs =
        IntStream.range(0, count)
            .mapToDouble(i -> Math.log(Math.max(least, withoutStall(rates, i))))
            .toArray();
    double mean = mean(logs, 0, count);
    double excess = 0;
    double bestFit = Double.NEGATIVE_INFINITY;
    int best = MIN_INTERVALS;
    for (int index = 1; index <= count - MIN_INTERVALS; index++) {
      excess += logs[index - 1] - mean;
      double fit = excess / Math.sqrt((double) index * (count - index));
      if (index >= MIN_INTERVALS && fit > bestFit) {
        bestFit = fit;
        best = index;
      }
    }
    return best;
  }

  /**
   * Returns the rate of an interval, or that of its surroundings during a stall. The logarithms of
   * a few stalled intervals would outweigh a small drop.
   */
  private static double withoutStall(double[] rates, int index) {
    int from = Math.max(0, index - MIN_INTERVALS + 1);
    int to = Math.min(rates.length, index + MIN_INTERVALS);
    double usual = quantile(Arrays.stream(rates, from, to).sorted().toArray(), MEDIAN);
    return rates[index] < usual / 2 ? usual : rates[index];
  }

  private static double mean(double[] values, int from, int to) {
    return Arrays.stream(values, from, to).average().orElseThrow();
  }

  private static double spread(double[] sorted) {
    return quantile(sorted, NEARLY_ALL) - quantile(sorted, 1 - NEARLY_ALL);
  }

  private static double quantile(double[] sorted, double share) {
    return sorted[(int) (share * sorted.length)];
  }
}
