package org.ackmark.bench.run;

import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.profile.Limits;
import org.ackmark.results.Quantities;
import org.ackmark.results.stats.Bisection;

/**
 * Fits the plan of a single build to {@code --time}. {@link RunClock} then enforces it. Immutable.
 */
record TimeLimit(long timeNs) {
  private static final long MIN_WINDOW_NS = 100_000_000;

  /** With fewer, a single outlier would widen an interval. */
  private static final int MIN_BLOCKS = 5;

  /** Returns the reserve for the crash tests, whose fixed work takes longer on a slower CPU. */
  static long reserveNs(RunPlan plan) {
    return plan.laterStagesNs() / 3;
  }

  /** Returns the plan with fewer blocks if time is short, because very short windows mislead. */
  RunPlan fitBlocks(RunPlan plan) {
    int blocks = plan.profile().blocks();
    return blocks <= MIN_BLOCKS || neededNs(plan) <= timeNs
        ? plan
        : fitBlocks(plan.withBlocks(blocks - 1));
  }

  /**
   * Returns the plan with the longest windows that fit, and with this limit as its deadline.
   *
   * @throws UsageException if even the shortest windows do not fit
   */
  RunPlan fitWindows(RunPlan plan) {
    long shortestNs = neededNs(withWindow(plan, MIN_WINDOW_NS));
    if (timeNs < shortestNs) {
      throw new UsageException(
          "--time is too short: these rows need %s; give more, or choose fewer with --variant or --quorum"
              .formatted(Quantities.duration(shortestNs)));
    }
    int tooMany =
        Bisection.first(
            2,
            (int) (timeNs / MIN_WINDOW_NS),
            steps -> neededNs(withWindow(plan, steps * MIN_WINDOW_NS)) > timeNs);
    return withWindow(plan, (tooMany - 1) * MIN_WINDOW_NS).withDeadlineNs(timeNs);
  }

  private static long neededNs(RunPlan plan) {
    return plan.estimate().timeNs() + reserveNs(plan);
  }

  private static RunPlan withWindow(RunPlan plan, long windowNs) {
    Limits limits = plan.profile().limits();
    long sustainNs = (long) (limits.sustainNs() * Math.max(1, (double) windowNs / limits.timeNs()));
    return plan.withProfile(
        plan.profile().withLimits(limits.withTimeNs(windowNs).withSustainNs(sustainNs)));
  }
}
