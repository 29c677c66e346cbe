package org.ackmark.bench.replicas.node;

import java.security.SecureRandom;
import java.time.Duration;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.LostCpu;

/**
 * The counters of one replica's process at one moment.
 *
 * @param process differs after a restart, which resets the counters
 * @param cpuNs null if the system does not tell
 * @param throttledNs the time for which a quota has held back its cgroup, summed over all CPUs
 * @param cpus the number of CPUs that it may use
 */
public record HostReading(
    long process, TimedDisk.Times disk, Long cpuNs, long throttledNs, double cpus) {
  private static final long PROCESS = new SecureRandom().nextLong();
  private static final LostCpu LOST_CPU = new LostCpu(KernelFiles.live());

  /** Reads a few small files of the kernel. */
  public static HostReading now(TimedDisk.Times disk) {
    int processors = Runtime.getRuntime().availableProcessors();
    return new HostReading(
        PROCESS,
        disk,
        ProcessHandle.current().info().totalCpuDuration().map(Duration::toNanos).orElse(null),
        LOST_CPU.withheldNs(),
        Math.min(processors, LOST_CPU.quota().orElse((double) processors)));
  }
}
