package org.ackmark.bench.machine.limit;

import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.ackmark.bench.machine.WriteCaps;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.Limit;

/**
 * The CPU usage, disk usage and pauses observed during a measurement. Immutable.
 *
 * @param pauses the pauses, grouped by cause; causes that were not monitored have no entry
 * @param throttledNs the time for which a CPU quota throttled the process, summed over all CPUs
 * @param lostCpuPercent the percentage of the requested CPU time that was lost to hypervisor steal
 *     or quota throttling; null if not known
 * @param usedCpus the average number of CPUs that the measured processes kept busy; null if not
 *     known
 * @param cpus the number of CPUs available to those processes
 * @param cpuQuota the cgroup's CPU quota, as a number of CPUs; null if there is no quota
 * @param device null if device write counters are unavailable
 */
public record MachineUse(
    long elapsedNs,
    Map<Wait, Pauses> pauses,
    long throttledNs,
    Double lostCpuPercent,
    Double usedCpus,
    int cpus,
    Double cpuQuota,
    DeviceUse device) {
  /** Fewer pauses are chance, and a smaller share of the time does not reach a p99. */
  private static final int MIN_STALLS = 3;

  private static final double MIN_STALLED_SHARE = 0.01;

  /**
   * Returns a copy with the use of CPUs and device that a cost implies, for a measurement without a
   * {@link MachineWatch}.
   *
   * @param copiesOnWrite whether the file system writes trees of metadata with each sync
   */
  public MachineUse withCost(Cost cost, WriteCaps caps, boolean copiesOnWrite) {
    double commits = cost.commitsPerSecond();
    double syncs = Objects.requireNonNullElse(cost.syncsPerCommit(), 0.0) * commits;
    Double flushes =
        cost.deviceFlushesPerSync() == null ? null : syncs * cost.deviceFlushesPerSync();
    double minWrites = syncs + Objects.requireNonNullElse(flushes, 0.0);
    DeviceUse counted =
        cost.deviceBytesPerCommit() == null
            ? null
            : new DeviceUse(
                minWrites,
                cost.deviceBytesPerCommit() * commits,
                flushes,
                false,
                caps,
                copiesOnWrite);
    Double used = cost.cpuNsPerCommit() == null ? null : cost.cpuNsPerCommit() * commits / 1e9;
    return new MachineUse(
        elapsedNs, pauses, throttledNs, lostCpuPercent, used, cpus, cpuQuota, counted);
  }

  /**
   * Returns the throughput bottleneck of a saturated log.
   *
   * @param found what the log's own use of resources says; pauses and throttles override it
   */
  public Limit limitOfRate(LogUse log, Limit found) {
    return new BottleneckAnalysis(this, log).ofRate(found);
  }

  /**
   * Returns the bottleneck of an open-loop load that missed its target rate although the log was
   * not saturated.
   */
  public Limit limitOfLateSender(LogUse log, Limit found) {
    return new BottleneckAnalysis(this, log).ofLateSender(found);
  }

  /** Returns the cause of tail latency for a load that sustained its target rate. */
  public Limit limitOfSlowCommits(LogUse log, SlowCommits slow) {
    return new BottleneckAnalysis(this, log).ofSlowCommits(slow);
  }

  /** Describes how often the machine stalled; empty if that was not measured. */
  public Optional<String> describeStalls() {
    return Optional.ofNullable(pauses.get(Wait.PAUSED_MACHINE))
        .map(all -> all.count() == 0 ? "no stalls" : "stalled " + all.describe(elapsedNs));
  }

  Pauses pauses(Wait kind) {
    return pauses.getOrDefault(kind, Pauses.NONE);
  }

  double share(Wait kind) {
    return (double) pauses(kind).totalNs() / elapsedNs;
  }

  double throttledShare() {
    return (double) throttledNs / elapsedNs;
  }

  /** Returns whether the machine stalled often and long enough to affect p99 latency. */
  public boolean stalls() {
    return pauses(Wait.PAUSED_MACHINE).count() >= MIN_STALLS
        && share(Wait.PAUSED_MACHINE) >= MIN_STALLED_SHARE;
  }
}
