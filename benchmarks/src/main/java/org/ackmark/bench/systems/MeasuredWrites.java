package org.ackmark.bench.systems;

import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.stream.Stream;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.probe.PacedCommits;
import org.ackmark.bench.machine.probe.ProbeResult;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.ProbePoint;
import org.ackmark.wal.Variant;

/**
 * A disk's measured throughput and latency under a storage system's write pattern. Immutable.
 *
 * @param alone the results with one sync per commit
 * @param grouped the results with {@code groupSize} commits per sync
 * @param driftPercent the speed difference between the fastest and the slowest measurement round
 * @param tooFast whether syncs were implausibly fast for a real device
 * @param paced the commits at the required rate, or at a higher one if that gives too few values;
 *     empty without a rate, or if no commit waits for a sync
 */
record MeasuredWrites(
    ProbePoint alone,
    ProbePoint grouped,
    int groupSize,
    double driftPercent,
    boolean tooFast,
    Optional<PacedCommits.Result> paced) {
  /** On a disk that varies more, a rate that was kept up in one test may be missed in the next. */
  private static final double STEADY_PERCENT = 100;

  MeasuredWrites(
      ProbePoint alone, ProbePoint grouped, int groupSize, double driftPercent, boolean tooFast) {
    this(alone, grouped, groupSize, driftPercent, tooFast, Optional.empty());
  }

  MeasuredWrites with(Optional<PacedCommits.Result> other) {
    return new MeasuredWrites(alone, grouped, groupSize, driftPercent, tooFast, other);
  }

  static MeasuredWrites of(WritePattern pattern, ProbeResult result, MeasuredDirectory directory) {
    ProbePoint alone = result.points().getFirst();
    return new MeasuredWrites(
        alone,
        result.points().getLast(),
        pattern.groupSize(),
        result.driftPercent().orElse(0),
        alone.skipped() == null && directory.isImplausiblyFast(1e9 / alone.opsPerSecond()));
  }

  /** Returns the groups; null if each commit has its own sync. */
  ProbePoint groupedIfShared() {
    return groupSize == 1 ? null : grouped;
  }

  double perSecond(DurabilitySetting setting) {
    double one = alone.opsPerSecond();
    boolean own = setting.policy() == Variant.Policy.PER_COMMIT;
    return (own ? one : Math.max(one, grouped.opsPerSecond() * groupSize)) / setting.syncs();
  }

  /**
   * Returns whether the requirement is met. It is inconclusive if only some rounds meet it, or if
   * syncs {@linkplain #leavesUnjudged decide nothing}.
   */
  Outcome outcome(DurabilitySetting setting, DiskRequirement need) {
    Outcome bySyncs = Outcome.ofAll(Stream.of(soon(setting, need), often(setting, need)));
    return leavesUnjudged(setting, need) ? Outcome.INCONCLUSIVE : bySyncs;
  }

  /**
   * Returns whether the speed of syncs decides nothing. A commit that waits for no sync may be
   * faster than a slow one, and a commit that waits for a timer slower than a fast one.
   */
  boolean leavesUnjudged(DurabilitySetting setting, DiskRequirement need) {
    Outcome bySyncs = Outcome.ofAll(Stream.of(soon(setting, need), often(setting, need)));
    return setting.waits()
        ? setting.waitsForTimer() && need.slo().isPresent() && bySyncs != Outcome.NOT_MET
        : bySyncs != Outcome.MET;
  }

  /** Returns the paced test, if it ran at the required rate. */
  Optional<PacedCommits.Result> atRate(DiskRequirement need) {
    return paced.filter(it -> it.offeredPerSecond() == need.ratePerSecond().orElse(0));
  }

  private Outcome often(DurabilitySetting setting, DiskRequirement need) {
    Outcome syncs = reaches(alone.opsPerSecond(), need.syncsPerSecond().orElse(0));
    Outcome atFullSpeed = reaches(perSecond(setting), need.ratePerSecond().orElse(0));
    Outcome commits =
        paced
            .filter(it -> it.keptUp() || atRate(need).isPresent())
            .map(it -> with(atFullSpeed, it))
            .orElse(atFullSpeed);
    return Outcome.ofAll(Stream.of(syncs, commits));
  }

  /** Paced groups may be larger than those at full speed, and so reach a higher rate. */
  private Outcome with(Outcome atFullSpeed, PacedCommits.Result test) {
    if (!test.keptUp()) {
      return atFullSpeed == Outcome.NOT_MET ? Outcome.NOT_MET : Outcome.INCONCLUSIVE;
    }
    boolean shown = atFullSpeed == Outcome.MET || (groupSize > 1 && driftPercent <= STEADY_PERCENT);
    return shown ? Outcome.MET : Outcome.INCONCLUSIVE;
  }

  private Outcome reaches(double perSecond, long needed) {
    return inAllRounds(slower -> perSecond / slower >= needed ? Outcome.MET : Outcome.NOT_MET);
  }

  /** Returns the paced test if it judges the bounds. A vendor's bounds are for a lone sync. */
  Optional<PacedCommits.Result> timed(DiskRequirement need) {
    return paced.filter(_ -> need.published().isEmpty());
  }

  /** Returns the times that the bounds apply to. */
  Latency bounded(DurabilitySetting setting, DiskRequirement need) {
    return timed(need).map(PacedCommits.Result::latency).orElseGet(() -> lone(setting));
  }

  private Latency lone(DurabilitySetting setting) {
    return alone.latency().times(setting.syncs());
  }

  /** Returns whether commits are within the bounds. A miss at a higher rate proves nothing. */
  private Outcome soon(DurabilitySetting setting, DiskRequirement need) {
    Outcome outcome = within(bounded(setting, need), need);
    if (outcome == Outcome.MET
        && need.slo().isPresent()
        && timed(need).filter(it -> !it.keptUp()).isPresent()) {
      return Outcome.INCONCLUSIVE; // the slowest commits have not ended, and are missing
    }
    boolean faster = timed(need).isPresent() && atRate(need).isEmpty();
    return faster && outcome != Outcome.MET
        ? Outcome.ofAll(Stream.of(Outcome.INCONCLUSIVE, within(lone(setting), need)))
        : outcome;
  }

  private Outcome within(Latency times, DiskRequirement need) {
    return inAllRounds(
        slower -> need.slo().map(slo -> slo.outcome(times.times(slower))).orElse(Outcome.MET));
  }

  private Outcome inAllRounds(DoubleFunction<Outcome> judge) {
    return inAllRounds(driftPercent, judge);
  }

  /**
   * Returns the outcome if it is the same in the slowest and in the fastest round.
   *
   * @param judge gives the outcome if everything took so many times as long
   */
  static Outcome inAllRounds(double driftPercent, DoubleFunction<Outcome> judge) {
    double spread = Math.sqrt(1 + driftPercent / 100);
    Outcome slowest = judge.apply(spread);
    return slowest == judge.apply(1 / spread) ? slowest : Outcome.INCONCLUSIVE;
  }
}
