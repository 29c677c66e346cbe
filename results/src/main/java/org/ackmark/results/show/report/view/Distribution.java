package org.ackmark.results.show.report.view;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.ackmark.results.model.Slo.Statistic;
import org.ackmark.results.store.latency.LatencyHistogram;

/**
 * The latency distribution of one benchmark configuration, as a list of quantiles. The list starts
 * at the median and extends into the tail. A quantile is included only if at least {@link
 * Statistic#MIN_EXCEEDANCES} samples lie above it. Immutable.
 *
 * @param steps the quantiles, from the lowest latency to the highest
 */
public record Distribution(long count, long maxNs, List<Step> steps) {
  public static final double MEDIAN = 2;

  private static final int STEPS_PER_DECADE = 10;

  /**
   * One quantile.
   *
   * @param oneIn one in this many samples is longer: 2 is the median, 100 the 99th percentile
   */
  public record Step(double oneIn, double ns) {}

  /** Returns the distribution of a histogram; empty if it has too few samples for two steps. */
  static Optional<Distribution> of(LatencyHistogram histogram) {
    double furthest = (double) histogram.count() / Statistic.MIN_EXCEEDANCES;
    List<Step> steps = new ArrayList<>();
    for (double oneIn = MEDIAN; oneIn <= furthest; oneIn = next(oneIn)) {
      steps.add(new Step(oneIn, Math.max(1, histogram.nsOfShare(1 - 1 / oneIn))));
    }
    return steps.size() < 2
        ? Optional.empty()
        : Optional.of(new Distribution(histogram.count(), histogram.maxNs(), steps));
  }

  /** Returns the first step at or beyond {@code oneIn}; empty if there are too few samples. */
  public OptionalDouble nsOf(double oneIn) {
    return steps.stream().filter(s -> s.oneIn >= oneIn - 1e-9).mapToDouble(Step::ns).findFirst();
  }

  /** Advances by a tenth of a decade, so that the steps include 10, 100 and so on. */
  private static double next(double oneIn) {
    long step = Math.round(Math.log10(oneIn) * STEPS_PER_DECADE) + 1;
    return Math.pow(10, (double) step / STEPS_PER_DECADE);
  }
}
