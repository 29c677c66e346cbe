package org.ackmark.results.stats;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;
import org.ackmark.results.model.Quartiles;
import org.ackmark.results.stats.Standing.State;

/**
 * Judges the runs of a benchmark that has failed, until it has recovered. It keeps the reference
 * and the noise from the time of the failure, so that slow runs never become usual. Not
 * thread-safe.
 */
final class OpenRegression {
  /** A run that is better than the bad ones by so many deviations is no luck. */
  private static final double CLEAR_DEVIATIONS = 4;

  /** It must also exceed this multiple of the luck that a fast outlier had before. */
  private static final double CLEAR_LUCK = 3;

  private final Standing failure;
  private final double margin;
  private final double usualBefore;
  private final double clearGain;
  private final List<Double> losses = new ArrayList<>(); // since the first bad run
  private int goodRuns; // at their end
  private boolean clearlyFixed;

  /**
   * Opens a regression.
   *
   * @param usualBefore the largest loss that was usual before it, such as that of a second speed
   * @param luck how far the best run before it lay below the reference
   */
  OpenRegression(
      Standing failure, double[] badCosts, double margin, double usualBefore, double luck) {
    this.clearGain = Math.max(CLEAR_DEVIATIONS * failure.noise().deviation(), CLEAR_LUCK * luck);
    this.usualBefore = usualBefore;
    this.failure = failure;
    this.margin = margin;
    DoubleStream.of(badCosts).forEach(cost -> losses.add(cost - failure.level()));
  }

  /**
   * Adds the next run. It is good if it is within its limit, and either nearer to the reference
   * than to the bad runs, or at a second speed that it had before.
   */
  Standing judge(double cost) {
    double loss = cost - failure.level();
    int end = losses.size() - goodRuns;
    double[] bad =
        losses.subList(Math.max(0, end - NightlyNoise.MAX_RUNS), end).stream()
            .mapToDouble(it -> it)
            .sorted()
            .toArray();
    double usual = Math.max(Quartiles.quantile(bad, 0.5), 0);
    double secondSpeed =
        usualBefore > margin ? Math.min(usualBefore + margin / 2, usual - margin) : 0;
    double limit = Math.max(margin, Math.min(failure.limit(), Math.max(usual / 2, secondSpeed)));
    losses.add(loss);
    goodRuns = loss > limit ? 0 : goodRuns + 1;
    boolean clear = loss < bad[0] - margin / 2 && usual - loss > clearGain;
    clearlyFixed = goodRuns > 0 && (clearlyFixed || clear);
    return failure.then(
        goodRuns == 0 ? State.FAILED : clearlyFixed ? State.PASSED : State.RECOVERING, limit, loss);
  }

  /** Returns whether it has ended. Until then a bad run fails at once, even after a clear fix. */
  boolean hasEnded() {
    long withinMargin =
        losses.reversed().stream().limit(Nights.LASTING).filter(it -> it <= margin).count();
    return goodRuns
            >= (clearlyFixed || 2 * withinMargin > Nights.LASTING ? Nights.LASTING : Nights.LONG)
        || (clearlyFixed && isSpike());
  }

  /** Returns whether its bad runs are so few that a slow runner explains them. */
  boolean isSpike() {
    return losses.size() - goodRuns < Nights.LASTING;
  }

  int goodRuns() {
    return goodRuns;
  }
}
