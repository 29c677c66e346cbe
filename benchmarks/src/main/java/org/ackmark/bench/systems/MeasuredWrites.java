package org.ackmark.bench.systems;

import java.util.function.DoubleFunction;
import java.util.stream.Stream;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.probe.ProbeResult;
import org.ackmark.results.Objective.Outcome;
import org.ackmark.results.ProbePoint;
import org.ackmark.wal.Variant;

/**
 * A disk's measured throughput and latency under a storage system's write pattern. Immutable.
 *
 * @param alone the results with one sync per commit
 * @param grouped the results with {@code groupSize} commits per sync
 * @param driftPercent the speed difference between the fastest and the slowest measurement round
 * @param tooFast whether syncs were implausibly fast for a real device
 */
record MeasuredWrites(
    ProbePoint alone, ProbePoint grouped, int groupSize, double driftPercent, boolean tooFast) {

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
   * its bounds {@linkplain #leavesUnjudged cannot be checked}.
   */
  Outcome outcome(DurabilitySetting setting, DiskRequirement need) {
    Outcome soon = leavesUnjudged(setting, need) ? Outcome.INCONCLUSIVE : soon(setting, need);
    return Outcome.ofAll(Stream.of(soon, often(setting, need)));
  }

  /**
   * Returns whether the time of a sync decides nothing about the bounds. A commit that waits for no
   * sync may be faster than a slow one, and a commit that waits for a timer slower than a fast one.
   */
  boolean leavesUnjudged(DurabilitySetting setting, DiskRequirement need) {
    Outcome sync = soon(setting, need);
    return need.slo().isPresent()
        && (setting.waits()
            ? setting.waitsForTimer() && sync != Outcome.NOT_MET
            : sync != Outcome.MET);
  }

  /** Returns whether the required rates are reached. */
  Outcome often(DurabilitySetting setting, DiskRequirement need) {
    return inAllRounds(slower ->
        perSecond(setting) / slower >= need.ratePerSecond().orElse(0)
                && alone.opsPerSecond() / slower >= need.syncsPerSecond().orElse(0)
            ? Outcome.MET
            : Outcome.NOT_MET);
  }

  /** Returns whether the syncs of a commit are within the bounds. */
  private Outcome soon(DurabilitySetting setting, DiskRequirement need) {
    return inAllRounds(slower ->
        need.slo()
            .map(slo -> slo.outcome(alone.latency().times(setting.syncs() * slower)))
            .orElse(Outcome.MET));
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
