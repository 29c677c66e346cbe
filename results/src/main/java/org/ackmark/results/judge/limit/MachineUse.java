package org.ackmark.results.judge.limit;

import java.util.Map;
import java.util.Optional;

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

  /** Describes how often the machine stalled; empty if that was not measured. */
  public Optional<String> describeStalls() {
    return Optional.ofNullable(pauses.get(Wait.PAUSED_MACHINE))
        .map(all -> all.count() == 0 ? "no stalls" : "stalled " + all.describe(elapsedNs));
  }

  public Pauses pauses(Wait kind) {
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
