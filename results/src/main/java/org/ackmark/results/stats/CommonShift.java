package org.ackmark.results.stats;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.ackmark.results.model.Quartiles;

/**
 * Takes out of each benchmark what moved its whole suite in the same run. On hosted runners that is
 * most of the noise, because each run may get another type of machine. Pure.
 */
final class CommonShift {
  /** The median of fewer benchmarks follows the loss of one. */
  private static final int MIN_BENCHMARKS = 5;

  private static final int MIN_RUNS = 15;
  private static final int MAX_RUNS = 40;

  /** A type of machine does not slow all benchmarks alike, so the margin is wider. */
  private static final double MARGINS = 1.5;

  private CommonShift() {}

  /** Returns the latest runs of each benchmark without that shift; none if it hardly matters. */
  static Map<Nights, Nights> removed(Collection<Nights> suite) {
    int runs = Math.min(MAX_RUNS, suite.stream().mapToInt(it -> it.size).max().orElse(0));
    List<Nights> whole = suite.stream().filter(it -> it.size >= runs).toList();
    if (runs < MIN_RUNS || whole.size() < MIN_BENCHMARKS) {
      return Map.of();
    }
    List<double[]> offsets = whole.parallelStream().map(it -> it.offsets(runs)).toList();
    double[] shifts = new double[runs];
    Arrays.parallelSetAll(
        shifts,
        run -> Quartiles.of(offsets.stream().mapToDouble(it -> it[run]).toArray()).median());
    Nights common = new Nights(shifts, List.of(), whole.getFirst().margin);
    // If most benchmarks have improved, the others have not become slower.
    if (common.noise.deviation() < common.margin / 2 || common.reference().from() > 0) {
      return Map.of();
    }
    Map<Nights, Nights> removed = new HashMap<>();
    for (Nights each : whole) {
      double[] own = each.offsets(runs);
      double share = Math.max(0, slope(shifts, own, common.noise.deviation()));
      Arrays.setAll(own, run -> own[run] - share * shifts[run]);
      int restart = each.reference().from() - (each.size - runs);
      removed.put(
          each, new Nights(own, restart > 0 ? List.of(restart) : List.of(), MARGINS * each.margin));
    }
    return Collections.unmodifiableMap(removed);
  }

  /**
   * Returns how strongly a benchmark follows the shifts. A step of its own spoils only one
   * quotient.
   */
  private static double slope(double[] shifts, double[] own, double minShift) {
    double[] slopes =
        IntStream.range(1, own.length)
            .filter(run -> Math.abs(shifts[run] - shifts[run - 1]) > minShift)
            .mapToDouble(run -> (own[run] - own[run - 1]) / (shifts[run] - shifts[run - 1]))
            .toArray();
    return slopes.length < Nights.LASTING ? 0 : Quartiles.midmean(slopes);
  }
}
