package org.ackmark.results.compare;

import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.apache.commons.statistics.distribution.NormalDistribution;

/** Finds the narrowest margin with which a whole suite would usually pass if unchanged. Pure. */
final class SupportedMargin {
  private static final double MAX_UNDECIDED = 0.1;

  /** The error of an estimate, as a multiple of the reach of its 95 % interval. */
  private static final NormalDistribution ERROR = NormalDistribution.of(0, 1 / 1.96);

  private SupportedMargin() {}

  /** Names that margin, if a benchmark is inconclusive under a narrower one. */
  static Optional<String> note(List<Effect> judged) {
    List<Effect> bounded =
        judged.stream().filter(e -> e.lowPercent() != null && e.highPercent() != null).toList();
    double[] reaches = bounded.stream().mapToDouble(SupportedMargin::reach).toArray();
    List<Effect> open =
        bounded.stream().filter(e -> e.verdict() == ChangeKind.INCONCLUSIVE).toList();
    return IntStream.range(1, 1000)
        .filter(percent -> undecided(reaches, Math.log1p(percent / 100.0)) <= MAX_UNDECIDED)
        .limit(1)
        .filter(percent -> open.stream().anyMatch(e -> e.marginPercent() < percent))
        .mapToObj("at this noise, most unchanged runs would pass with --margin %s%%"::formatted)
        .findFirst();
  }

  private static double reach(Effect effect) {
    return Math.log((100 + effect.highPercent()) / (100 + effect.lowPercent())) / 2;
  }

  /** Returns how many intervals are expected to cross the margin in one run. */
  private static double undecided(double[] reaches, double margin) {
    return DoubleStream.of(reaches).map(it -> ERROR.survivalProbability(margin / it - 1)).sum();
  }
}
