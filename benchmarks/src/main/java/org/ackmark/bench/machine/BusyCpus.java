package org.ackmark.bench.machine;

import java.util.Optional;

/**
 * Measures how busy all CPUs of the machine are. Time that a hypervisor took from them counts as
 * busy. Not thread-safe.
 */
public final class BusyCpus {
  private final KernelFiles files;
  private CpuTime last;

  private BusyCpus(KernelFiles files, CpuTime first) {
    this.files = files;
    this.last = first;
  }

  /**
   * Starts to measure; empty if the kernel does not count, or this process may use only a part of
   * the CPUs that it counts.
   */
  public static Optional<BusyCpus> fromNow() {
    KernelFiles files = KernelFiles.live();
    int cpus = CpuTime.ofEach(files, _ -> true).size();
    boolean whole =
        cpus == Runtime.getRuntime().availableProcessors() && new LostCpu(files).quota().isEmpty();
    return CpuTime.read(files).filter(_ -> whole).map(first -> new BusyCpus(files, first));
  }

  /** Returns the percentage since the last call; empty if the counters have not moved. */
  public Optional<Double> takePercent() {
    CpuTime before = last;
    last = CpuTime.read(files).orElse(before);
    return last.idleShareSince(before).map(idle -> Math.clamp(100 - 100 * idle, 0, 100));
  }
}
