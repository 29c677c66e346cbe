package org.ackmark.results.judge.limit;

import org.ackmark.results.model.HostUse;

/**
 * How one machine's CPUs were used during a measurement. All amounts are mean numbers of cores, and
 * 0 if they were not measured. Immutable.
 *
 * @param host null without hosts
 * @param used by the log's processes
 * @param busy by them, the kernel's threads and other processes
 * @param throttled withheld by a quota
 */
record CpuUse(
    String host, double allowed, double used, double busy, double busiestThread, double throttled) {

  static CpuUse of(HostUse host) {
    double used = HostBottleneck.known(host.usedCpus());
    return new CpuUse(
        host.host(),
        HostBottleneck.known(host.cpus()),
        used,
        used,
        0,
        HostBottleneck.known(host.throttledPercent()) / 100);
  }

  double busyShare() {
    return allowed == 0 ? 0 : Math.min(1, Math.max(used, busy) / allowed);
  }

  /** Returns whether the log works in parallel, and has no free core to go on. */
  boolean lacksACore() {
    return used > 1 && allowed - Math.max(used, busy) < 1;
  }

  double spare() {
    return allowed - used;
  }
}
