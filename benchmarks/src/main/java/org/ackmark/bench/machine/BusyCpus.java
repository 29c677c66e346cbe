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
    long cpus =
        files.proc("stat").stream()
            .flatMap(String::lines)
            .filter(line -> line.matches("cpu[0-9].*"))
            .count();
    boolean whole =
        cpus == Runtime.getRuntime().availableProcessors() && new LostCpu(files).quota().isEmpty();
    return CpuTime.read(files).filter(_ -> whole).map(first -> new BusyCpus(files, first));
  }

  /** Returns the percentage since the last call; empty if the counters have not moved. */
  public Optional<Double> takePercent() {
    CpuTime before = last;
    last = CpuTime.read(files).orElse(before);
    long total = last.totalTicks() - before.totalTicks();
    return total <= 0
        ? Optional.empty()
        : Optional.of(
            Math.clamp(100 - 100.0 * (last.idleTicks() - before.idleTicks()) / total, 0, 100));
  }
}
