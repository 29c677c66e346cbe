package org.ackmark.results.compare;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Chooses the runs of a series that define one benchmark's level: the first five that agree with
 * each other. Later runs never lower it. Three clearly better runs in a row begin a new level, so
 * that the loss of an improvement is a regression. Pure.
 */
final class Reference {
  /** More runs would be more exact, but would absorb more of a drift that begins early. */
  private static final int MAX_RUNS = 5;

  private static final int BETTER_RUNS = 3;

  private Reference() {}

  /**
   * Returns the indices of the reference runs.
   *
   * @param values the logarithm of each run's value, oldest first; NaN if it has none
   * @param first the index of the first run that may be chosen; earlier ones only show the noise
   * @param agreement the largest difference between runs of one level
   */
  static List<Integer> of(double[] values, int first, double agreement, boolean higherIsBetter) {
    List<Integer> chosen = new ArrayList<>();
    List<Integer> better = new ArrayList<>();
    for (int run : measured(values, first)) {
      double change = chosen.isEmpty() ? 0 : values[run] - mean(at(values, chosen));
      if ((higherIsBetter ? change : -change) > agreement) {
        better.add(run);
      } else {
        better.clear();
      }
      if (better.size() == BETTER_RUNS) {
        chosen = aroundMedian(values, better, agreement);
        better.clear();
      } else if (Math.abs(change) <= agreement && chosen.size() < MAX_RUNS) {
        chosen.add(run);
      }
    }
    return chosen;
  }

  /** Leaves out a run that is far from the others, so that one lucky run sets no level. */
  private static List<Integer> aroundMedian(double[] values, List<Integer> runs, double agreement) {
    double median = Spread.median(at(values, runs));
    List<Integer> near = new ArrayList<>(runs);
    near.removeIf(run -> Math.abs(values[run] - median) > agreement);
    return near;
  }

  private static int[] measured(double[] values, int first) {
    return IntStream.range(first, values.length).filter(i -> !Double.isNaN(values[i])).toArray();
  }

  /** Returns the values of those of the runs that have one. */
  static double[] at(double[] values, List<Integer> runs) {
    return known(runs.stream().mapToDouble(run -> values[run]).toArray());
  }

  static double[] known(double[] values) {
    return Arrays.stream(values).filter(value -> !Double.isNaN(value)).toArray();
  }

  static double mean(double[] values) {
    return Arrays.stream(values).average().orElseThrow();
  }
}
