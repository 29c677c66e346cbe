package org.ackmark.bench.run;

import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.engine.DiskSpeed;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.profile.Limits;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.session.Floors;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.stats.Bisection;

/**
 * Fits the plan of a single build to {@code --time}. {@link RunClock} then enforces it. Immutable.
 *
 * @param keepsQuorums whether the user has chosen the quorums, so that none may be left out
 */
record TimeLimit(long timeNs, boolean keepsQuorums) {
  private static final long MIN_WINDOW_NS = 100_000_000;
  private static final int MAX_BLOCKS = 1_000;

  /** With fewer, a single outlier would widen an interval. */
  private static final int MIN_BLOCKS = 5;

  /** The warm-up of a short run gets at most one of so many parts of its time. */
  private static final int REHEARSAL_PARTS = 4;

  TimeLimit(long timeNs) {
    this(timeNs, true);
  }

  /** Returns the reserve for the crash tests, whose fixed work takes longer on a slower CPU. */
  static long reserveNs(RunPlan plan) {
    return plan.laterStagesNs() / 3;
  }

  /**
   * Returns the plan that fits, with this limit as its deadline. A store with sustained runs gets
   * longer windows, or is {@link #shortened}. Other plans get more or fewer blocks, and so stay
   * comparable with a baseline.
   *
   * @param fixedBlocks whether the user has chosen the number of blocks
   * @throws UsageException if not even the shortest plan fits
   */
  RunPlan fit(RunPlan plan, boolean fixedBlocks) {
    if (fixedBlocks || (plan.profile().sustains() && neededNs(plan) <= timeNs)) {
      return fitWindows(plan);
    }
    if (plan.profile().sustains()) {
      return shortened(plan);
    }
    require(neededNs(plan.withBlocks(1)));
    int most = (int) Math.min(MAX_BLOCKS, timeNs / plan.profile().limits().timeNs());
    int tooMany =
        Bisection.first(2, most + 1, blocks -> neededNs(plan.withBlocks(blocks)) > timeNs);
    return plan.withBlocks(tooMany - 1).withDeadlineNs(timeNs);
  }

  private void require(long neededNs) {
    if (timeNs < neededNs) {
      throw new UsageException(
          "--time is too short: these rows need %s; give more, or choose fewer with --variant or --quorum"
              .formatted(Quantities.duration(neededNs)));
    }
  }

  /**
   * Keeps the windows, because very short ones mislead. It gives up blocks, and if too few remain,
   * the lone writers with a part of the warm-up, and then the larger quorums, which no advice
   * needs. The deadline then decides how much of that is run.
   */
  private RunPlan shortened(RunPlan plan) {
    Profile whole = plan.profile();
    int least = Math.min(MIN_BLOCKS, whole.blocks());
    Profile brief =
        whole
            .withoutLoneWriters()
            .withRehearsalNs(Math.min(whole.rehearsalNs(), timeNs / REHEARSAL_PARTS));
    RunPlan kept =
        Stream.of(whole, brief)
            .map(plan::withProfile)
            .filter(it -> neededNs(it.withBlocks(least)) <= timeNs)
            .findFirst()
            .orElseGet(() -> plan.withProfile(keepsQuorums ? brief : brief.onFewestReplicas()));
    RunPlan shortest = kept.withBlocks(1);
    require(neededNs(shortest) - shortest.followUpCost(DiskSpeed.TYPICAL, Floors.NONE).timeNs());
    int tooMany =
        Bisection.first(
            least + 1, whole.blocks() + 1, blocks -> neededNs(kept.withBlocks(blocks)) > timeNs);
    return kept.withBlocks(tooMany - 1).withDeadlineNs(timeNs);
  }

  /**
   * Returns the plan with the longest windows that fit, and with this limit as its deadline.
   *
   * @throws UsageException if even the shortest windows do not fit
   */
  RunPlan fitWindows(RunPlan plan) {
    // A fault or a burst needs the profile's own window.
    boolean fixed =
        plan.profile().hasBackground()
            || plan.profile().points().stream().anyMatch(Point::hasFault);
    require(neededNs(fixed ? plan : withWindow(plan, MIN_WINDOW_NS)));
    int tooMany =
        Bisection.first(
            2,
            (int) (timeNs / MIN_WINDOW_NS),
            steps -> neededNs(withWindow(plan, steps * MIN_WINDOW_NS)) > timeNs);
    RunPlan fitted = withWindow(plan, (tooMany - 1) * MIN_WINDOW_NS).withDeadlineNs(timeNs);
    fitted
        .profile()
        .points()
        .forEach(
            it -> RunPlan.requirePlayable(it.scenario(), fitted.profile().limits(), List.of()));
    return fitted;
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
