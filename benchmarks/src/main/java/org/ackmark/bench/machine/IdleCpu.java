package org.ackmark.bench.machine;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.Optional;

/**
 * Measures the share of the CPU time that this process could have used, and nobody did. Immutable.
 */
public final class IdleCpu {
  private static final OperatingSystemMXBean SYSTEM =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);

  private final long startNs = System.nanoTime();
  private final long ownNs = SYSTEM.getProcessCpuTime();
  private final Optional<CpuTime> machine = CpuTime.read(KernelFiles.live());

  private IdleCpu() {}

  public static IdleCpu fromNow() {
    return new IdleCpu();
  }

  /**
   * Returns the share so far, from 0 to 1. It is the lower of two counts: the machine's includes
   * the kernel's threads, and the process's own respects a container with few of the host's CPUs.
   */
  public double share() {
    double allowedNs =
        Math.max(1.0, (double) (System.nanoTime() - startNs)) * SYSTEM.getAvailableProcessors();
    double ofProcess = 1 - (SYSTEM.getProcessCpuTime() - ownNs) / allowedNs;
    return Math.clamp(Math.min(ofProcess, machine.flatMap(IdleCpu::idleSince).orElse(1.0)), 0, 1);
  }

  private static Optional<Double> idleSince(CpuTime then) {
    return CpuTime.read(KernelFiles.live()).flatMap(now -> now.idleShareSince(then));
  }
}
