package org.ackmark.bench.machine;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Background disk, CPU and network activity, sampled while this process was idle or only planned
 * its work.
 *
 * @param busyPercent share of the time in which the busiest disk had requests in flight; empty if a
 *     disk does not count it, unless another one was busy
 * @param requests reads and writes that all disks completed
 * @param stealPercent share of the CPU time that the hypervisor gave to other machines
 * @param networkErrors number of damaged packets on physical network interfaces
 */
public record IdleWatch(
    Optional<Double> busyPercent,
    long requests,
    Optional<Double> stealPercent,
    long networkErrors) {
  /** The system's own activity stays below this. */
  public static final double QUIET_PERCENT = 5;

  /** A hypervisor that takes no more CPU time than this does not disturb. */
  public static final double STEAL_PERCENT = 1;

  public static final long DEFAULT_WATCH_NS = DiskWait.bounded(2_000_000_000L);

  private static final int MAX_WATCHES = 5;

  /** The counters with which a watch begins. Immutable. */
  public static final class Start {
    private final List<BlockDevice> disks;
    private final List<Optional<DeviceCounters>> counters;
    private final Optional<CpuTime> cpu;
    private final long networkErrors;
    private final long atNs;

    /** Reads the counters. */
    public Start(List<BlockDevice> disks, KernelFiles files) {
      this.disks = disks;
      this.counters = disks.stream().map(BlockDevice::counters).toList();
      this.cpu = CpuTime.read(files);
      this.networkErrors = networkErrors(files);
      this.atNs = System.nanoTime();
    }
  }

  /**
   * Watches until the disks are idle, because earlier writes may still be written back; at most
   * five times.
   *
   * @param early lets the time count in which this process has planned its work. It is ignored
   *     unless it is recent and all has been quiet since, so the planning never causes a warning
   */
  public static IdleWatch run(
      List<BlockDevice> disks, KernelFiles files, long watchNs, Optional<Start> early) {
    Start start =
        early
            .filter(it -> names(it.disks).equals(names(disks)))
            .filter(it -> System.nanoTime() - it.atNs < 2 * watchNs && since(it, files).isQuiet())
            .orElseGet(() -> new Start(disks, files));
    IdleWatch watch = once(start, files, watchNs);
    for (int i = 1; i < MAX_WATCHES && watch.isDiskBusy(); i++) {
      watch = once(new Start(disks, files), files, watchNs);
    }
    return watch;
  }

  private static List<String> names(List<BlockDevice> disks) {
    return disks.stream().map(BlockDevice::name).toList();
  }

  private boolean isDiskBusy() {
    return busyPercent.orElse(0.0) > QUIET_PERCENT;
  }

  private boolean isQuiet() {
    return !isDiskBusy() && stealPercent.orElse(0.0) <= STEAL_PERCENT;
  }

  private static IdleWatch once(Start start, KernelFiles files, long watchNs) {
    while (System.nanoTime() - start.atNs < watchNs && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(watchNs - (System.nanoTime() - start.atNs));
    }
    return since(start, files);
  }

  private static IdleWatch since(Start start, KernelFiles files) {
    List<BlockDevice> disks = start.disks;
    List<Optional<DeviceCounters>> before = start.counters;
    double elapsedMs = (System.nanoTime() - start.atNs) / 1e6;
    Optional<Double> busyPercent = Optional.empty();
    long requests = 0;
    boolean blind = false;
    for (int i = 0; i < disks.size(); i++) {
      Optional<DeviceCounters> after = disks.get(i).counters();
      if (before.get(i).isPresent() && after.isPresent() && disks.get(i).hasIoStats()) {
        DeviceCounters added = after.get().since(before.get(i).get());
        requests += added.reads() + added.writes();
        double percent = Math.min(100, 100 * added.busyMs() / elapsedMs);
        busyPercent = Optional.of(Math.max(percent, busyPercent.orElse(0.0)));
      } else {
        blind = true;
      }
    }
    if (blind) {
      busyPercent = busyPercent.filter(percent -> percent > QUIET_PERCENT);
    }
    Optional<Double> stealPercent =
        start.cpu.flatMap(
            earlier -> CpuTime.read(files).map(now -> now.stealPercentSince(earlier)));
    return new IdleWatch(
        busyPercent, requests, stealPercent, networkErrors(files) - start.networkErrors);
  }

  private static long networkErrors(KernelFiles files) {
    return NetworkReader.read(files).stream()
        .filter(each -> each.physical() && each.link().errors() != null)
        .mapToLong(each -> each.link().errors())
        .sum();
  }
}
