package org.ackmark.bench.systems;

import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.probe.ProbeResult;
import org.ackmark.results.Latency;
import org.ackmark.results.Objective.Outcome;
import org.ackmark.results.ProbePoint;
import org.ackmark.wal.Variant;

/**
 * The performance of a disk when it is written like a certain system writes. Immutable.
 *
 * @param alone commits with their own syncs, one after another
 * @param grouped {@code groupSize} commits with one sync
 * @param driftPercent difference between the fastest and the slowest round
 * @param tooFast whether a sync was faster than any device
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

  /** Returns whether the requirement is met. It is inconclusive if only some rounds meet it. */
  Outcome outcome(DurabilitySetting setting, DiskRequirement need) {
    double spread = Math.sqrt(1 + driftPercent / 100);
    Outcome slowest = outcome(setting, need, spread);
    return slowest == outcome(setting, need, 1 / spread) ? slowest : Outcome.INCONCLUSIVE;
  }

  /** Returns the outcome if everything took {@code slower} times as long. */
  private Outcome outcome(DurabilitySetting setting, DiskRequirement need, double slower) {
    Latency sync = alone.latency().times(setting.syncs() * slower);
    Outcome soon =
        setting.waits()
            ? need.slo().map(slo -> slo.outcome(sync)).orElse(Outcome.MET)
            : Outcome.MET;
    boolean enough = perSecond(setting) / slower >= need.ratePerSecond().orElse(0);
    Outcome often = enough ? Outcome.MET : Outcome.NOT_MET;
    return soon.compareTo(often) > 0 ? soon : often;
  }
}
