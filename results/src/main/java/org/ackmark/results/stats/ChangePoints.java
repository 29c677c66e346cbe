package org.ackmark.results.stats;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import org.ackmark.results.model.Checks;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * Detects shifts in the mean of a time series, such as one metric of a nightly benchmark. The
 * algorithm is deterministic and has two phases.
 *
 * <p>The first phase finds candidate change points. It scans the series in windows of 50 values.
 * Each window starts in the middle of the previous window, or at the last candidate found if that
 * is later. {@link SplitSearch} splits a window repeatedly, as long as Student's t test finds a
 * difference between the two parts. This phase is deliberately lenient: it accepts p values up to
 * ten times the caller's threshold (a smaller factor applies to thresholds of 0.05 or more).
 *
 * <p>The second phase removes candidates one at a time. As long as any candidate is not significant
 * at the caller's threshold, the least significant candidate is removed. Then candidates whose
 * shift is too small are removed, smallest first. After each removal, the next two candidates in
 * the series are tested again.
 *
 * <p>A change is detected only once several values follow it. To check a single new run, use the
 * {@code compare} package.
 *
 * <p>Source: M. Fleming et al., "Hunter: Using Change Point Detection to Hunt for Performance
 * Regressions", ICPE 2023, as implemented by Apache Otava 0.8.0 (github.com/apache/otava at
 * 1ceb153, {@code otava/analysis.py}). Two quirks of Otava are reproduced. The standard deviation
 * is computed with n instead of n − 1. When a candidate is removed, the preceding candidate is not
 * tested again. Pure and thread-safe.
 */
public final class ChangePoints {
  public static final int WINDOW = 50;

  /** The largest p value of a change point. */
  public static final double MAX_P_VALUE = 0.001;

  private ChangePoints() {}

  /**
   * Returns the change points, in the order of the series.
   *
   * @param minMagnitude relative changes up to this are left out: 0.05 is 5 %
   * @throws IllegalArgumentException if there are no values or one is not finite, the window is
   *     below 2, the p value not between 0 and 1, or the magnitude negative or not finite
   */
  public static List<ChangePoint> of(
      double[] series, int window, double maxPValue, double minMagnitude) {
    Checks.values("series", series, 1);
    Checks.atLeast(2, "window", window);
    Checks.share("maxPValue", maxPValue);
    Checks.quantity("minMagnitude", minMagnitude);
    PowerOfTwoScale scale = PowerOfTwoScale.of(series);
    double[] scaled = scale.down(series);
    double weakLevel = maxPValue * (maxPValue < 0.05 ? 10 : maxPValue < 0.5 ? 2 : 1);
    List<ChangePoint> points = weak(scaled, window, weakLevel);
    while (true) {
      int weakest = weakest(points, maxPValue, minMagnitude);
      if (weakest < 0) {
        return points.stream().map(point -> scaledUp(point, scale)).toList();
      }
      points.remove(weakest);
      retest(points, weakest, scaled);
      retest(points, weakest + 1, scaled);
    }
  }

  private static List<ChangePoint> weak(double[] series, int window, double level) {
    NavigableSet<Integer> indexes = new TreeSet<>();
    int start = 0;
    while (start < series.length) {
      int end = (int) Math.min((long) start + window, series.length);
      NavigableSet<Integer> found = split(Arrays.copyOfRange(series, start, end), level);
      int last = found.isEmpty() ? 0 : start + found.last();
      for (int index : found) {
        indexes.add(start + index);
      }
      start = Math.max(last, start + window / 2);
    }
    return at(series, indexes);
  }

  /** Tests the changes at these indexes, each between its neighbours. */
  public static List<ChangePoint> at(double[] series, NavigableSet<Integer> indexes) {
    List<ChangePoint> points = new ArrayList<>();
    for (int index : indexes) {
      int from = Objects.requireNonNullElse(indexes.lower(index), 0);
      points.add(tested(series, from, index, after(indexes, index, series.length)));
    }
    return points;
  }

  /** Repeatedly applies the best split among all parts, until it is no longer significant. */
  private static NavigableSet<Integer> split(double[] window, double level) {
    SplitSearch search = new SplitSearch(window);
    NavigableSet<Integer> indexes = new TreeSet<>();
    while (true) {
      SplitSearch.Split best = null;
      for (int from = 0; from < window.length; ) {
        int to = after(indexes, from, window.length);
        SplitSearch.Split split = to - from > 1 ? search.best(from, to) : null;
        best = best == null || (split != null && split.gain() > best.gain()) ? split : best;
        from = to;
      }
      if (best == null
          || !(tested(window, best.from(), best.index(), best.to()).pValue() <= level)) {
        return indexes;
      }
      indexes.add(best.index());
    }
  }

  private static int after(NavigableSet<Integer> indexes, int index, int end) {
    return Objects.requireNonNullElse(indexes.higher(index), end);
  }

  /** Returns the index of the point to remove next; negative if all may stay. */
  private static int weakest(List<ChangePoint> points, double maxPValue, double minMagnitude) {
    int leastSignificant = -1;
    int smallest = -1;
    for (int i = 0; i < points.size(); i++) {
      ChangePoint point = points.get(i);
      if (i == 0 || point.pValue() > points.get(leastSignificant).pValue()) {
        leastSignificant = i;
      }
      if (i == 0 || point.magnitude() < points.get(smallest).magnitude()) {
        smallest = i;
      }
    }
    if (leastSignificant >= 0 && !(points.get(leastSignificant).pValue() < maxPValue)) {
      return leastSignificant;
    }
    return smallest >= 0 && points.get(smallest).magnitude() <= minMagnitude ? smallest : -1;
  }

  private static void retest(List<ChangePoint> points, int i, double[] series) {
    if (i < points.size()) {
      int from = i == 0 ? 0 : points.get(i - 1).index();
      int to = i == points.size() - 1 ? series.length : points.get(i + 1).index();
      points.set(i, tested(series, from, points.get(i).index(), to));
    }
  }

  /**
   * Tests a split. Two values alone are never significant; equal values without spread have no p.
   */
  private static ChangePoint tested(double[] series, int from, int index, int to) {
    double before = mean(series, from, index);
    double after = mean(series, index, to);
    int degrees = to - from - 2;
    double squares = squares(series, from, index) + squares(series, index, to);
    double error = Math.sqrt(squares / degrees * (1.0 / (index - from) + 1.0 / (to - index)));
    double t = Math.abs(before - after) / error;
    return new ChangePoint(index, before, after, degrees == 0 ? 1 : pValue(t, degrees));
  }

  private static double pValue(double t, int degrees) {
    return Double.isNaN(t) ? t : 2 * TDistribution.of(degrees).survivalProbability(t);
  }

  private static double mean(double[] series, int from, int to) {
    return Arrays.stream(series, from, to).sum() / (to - from);
  }

  /**
   * Returns the sum of squared deviations times (n − 1) / n, since Otava's deviation divides by n.
   */
  private static double squares(double[] series, int from, int to) {
    double mean = mean(series, from, to);
    double sum = Arrays.stream(series, from, to).map(x -> (x - mean) * (x - mean)).sum();
    return sum * (to - from - 1) / (to - from);
  }

  private static ChangePoint scaledUp(ChangePoint point, PowerOfTwoScale scale) {
    return new ChangePoint(
        point.index(), scale.up(point.meanBefore()), scale.up(point.meanAfter()), point.pValue());
  }
}
