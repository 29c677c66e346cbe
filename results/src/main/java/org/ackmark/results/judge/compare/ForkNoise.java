package org.ackmark.results.judge.compare;

import java.util.stream.DoubleStream;
import org.ackmark.results.model.Point;
import org.ackmark.results.stats.Interval;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * The noise of benchmarks that have too few forks to show their own. Values are natural logarithms.
 * The constants come from public measurements, as method.md describes. Immutable.
 */
final class ForkNoise {
  private static final TDistribution SHAPE = TDistribution.of(4);
  private static final double TAIL = Rules.STANDARD.alpha() / 2;
  private static final double CRITICAL = SHAPE.inverseSurvivalProbability(TAIL);

  private final double suiteReach;
  private final double[] sizes; // ascending

  /**
   * Takes the changes of all such benchmarks in a suite. Real changes only add to the noise, so
   * their percentile is an upper bound of it. A change of exactly 0 is a copied result.
   */
  ForkNoise(DoubleStream changes) {
    sizes = changes.map(Math::abs).filter(size -> size > 0).sorted().toArray();
    int rank = (int) Math.ceil(Rules.STANDARD.confidence() * (sizes.length + 1));
    suiteReach = rank <= sizes.length ? sizes[rank - 1] : Double.POSITIVE_INFINITY;
  }

  Interval interval(Point point, double change, double[] before, double[] after) {
    double usual = Math.min(suiteReach, CRITICAL * scale(point));
    double reach = Math.max(usual, CRITICAL * ownError(before, after));
    return new Interval(change - reach, change + reach);
  }

  /**
   * A quiet suite can't tell its one unsteady benchmark from one that has changed. But a change
   * that most of the suite shares is one event, so it is spared the correction for their number.
   */
  double pValue(Point point, double change, double[] before, double[] after) {
    double error = Math.max(scale(point), ownError(before, after));
    double alone = 2 * SHAPE.survivalProbability(Math.abs(change) / error);
    if (sizes.length == 0) {
      return alone;
    }
    double shared =
        2
            * SHAPE.survivalProbability(
                Math.min(Math.abs(change), sizes[(sizes.length - 1) / 2]) / error);
    return shared > 2 * TAIL ? alone : Math.min(alone, shared / sizes.length);
  }

  /** Returns the factor that noise explains in the worst of so many benchmarks. */
  static double factor(Point point, int suite) {
    double reach = scale(point) * SHAPE.inverseSurvivalProbability(TAIL / suite);
    return Math.round(10 * Math.exp(reach)) / 10.0;
  }

  private static double ownError(double[] before, double[] after) {
    double deviation = Math.max(Spread.standardDeviation(before), Spread.standardDeviation(after));
    return deviation * Math.sqrt(1.0 / before.length + 1.0 / after.length);
  }

  /** A single shot averages nothing out. */
  private static double scale(Point point) {
    return point.jmhMode().orElseThrow().equals("ss") ? 0.5 : 0.11;
  }
}
