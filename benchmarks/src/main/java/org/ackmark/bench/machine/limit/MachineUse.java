package org.ackmark.bench.machine.limit;

import java.util.Map;

/**
 * What the machine did during a measurement. Immutable.
 *
 * @param pauses the pauses by kind; a kind that was not looked for is absent
 * @param throttledNs time that a CPU quota withheld, summed over the processors
 * @param lostCpuPercent share of the requested processor time that the hypervisor or a quota took;
 *     null if not known
 * @param usedCpus processors that the measured processes kept busy on average; null if not known
 * @param cpus processors that they could use
 * @param cpuQuota processors that the control group allows; null if it sets no limit
 * @param device null if no device counts what is written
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

  public Pauses pauses(Wait kind) {
    return pauses.getOrDefault(kind, Pauses.NONE);
  }

  double share(Wait kind) {
    return (double) pauses(kind).totalNs() / elapsedNs;
  }

  double throttledShare() {
    return (double) throttledNs / elapsedNs;
  }

  /** Returns whether the machine stood still often and long enough to set a p99. */
  public boolean stalls() {
    return pauses(Wait.PAUSED_MACHINE).count() >= MIN_STALLS
        && share(Wait.PAUSED_MACHINE) >= MIN_STALLED_SHARE;
  }
}
