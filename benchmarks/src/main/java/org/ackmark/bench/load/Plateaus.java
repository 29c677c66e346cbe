package org.ackmark.bench.load;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.stats.ChangePoint;
import org.ackmark.results.stats.ChangePoints;

/**
 * Two successive levels of the rate during one load, for example because burst credits ran out or a
 * write cache was full. A single mean would describe neither.
 *
 * @param firstPerSecond acknowledgements per second before the change
 * @param secondPerSecond acknowledgements per second after the change
 * @param changeAtSeconds time of the change since the start of the window, in seconds
 */
record Plateaus(double firstPerSecond, double secondPerSecond, int changeAtSeconds) {
  /** A shorter level is a stall. */
  private static final int MIN_SECONDS = 10;

  /** Smaller steps are not reported. */
  private static final double MIN_STEP = 0.10;

  /** A level that begins in a second of the window. */
  private record Level(int from, double perSecond) {}

  /** Finds the largest step between two levels of a rate that was taken each second. */
  static Optional<Plateaus> in(List<Double> perSecond) {
    if (perSecond.size() < 2 * MIN_SECONDS) {
      return Optional.empty();
    }
    List<Level> levels = levels(perSecond.stream().mapToDouble(Double::doubleValue).toArray());
    List<Plateaus> steps = new ArrayList<>();
    for (int i = 1; i < levels.size(); i++) {
      Level before = levels.get(i - 1);
      Level after = levels.get(i);
      steps.add(new Plateaus(before.perSecond(), after.perSecond(), after.from()));
    }
    return steps.stream()
        .filter(step -> step.step() >= MIN_STEP)
        .max(Comparator.comparingDouble(Plateaus::step));
  }

  /** Returns the levels between the changes, without those that are too short. */
  private static List<Level> levels(double[] series) {
    List<Integer> bounds = new ArrayList<>();
    bounds.add(0);
    ChangePoints.of(series, ChangePoints.WINDOW, ChangePoints.MAX_P_VALUE, MIN_STEP).stream()
        .map(ChangePoint::index)
        .forEach(bounds::add);
    bounds.add(series.length);
    List<Level> levels = new ArrayList<>();
    for (int i = 1; i < bounds.size(); i++) {
      int from = bounds.get(i - 1);
      int to = bounds.get(i);
      if (to - from >= MIN_SECONDS) {
        levels.add(new Level(from, Arrays.stream(series, from, to).average().orElseThrow()));
      }
    }
    return levels;
  }

  private double step() {
    return Math.abs(firstPerSecond - secondPerSecond) / Math.max(firstPerSecond, secondPerSecond);
  }
}
