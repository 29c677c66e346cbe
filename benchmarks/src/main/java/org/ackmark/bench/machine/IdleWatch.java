package org.ackmark.bench.machine;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * Background disk, CPU and network activity, sampled while this process was idle.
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

  public static final long DEFAULT_WATCH_NS = DiskWait.bounded(2_000_000_000L);

  private static final int MAX_WATCHES = 5;

  /**
   * Watches until the disks are idle, because earlier writes may still be written back; at most
   * five times.
   */
  public static IdleWatch run(List<BlockDevice> disks, KernelFiles files, long watchNs) {
    IdleWatch watch = once(disks, files, watchNs);
    for (int i = 1; i < MAX_WATCHES && watch.busyPercent.orElse(0.0) > QUIET_PERCENT; i++) {
      watch = once(disks, files, watchNs);
    }
    return watch;
  }

  private static IdleWatch once(List<BlockDevice> disks, KernelFiles files, long watchNs) {
    List<Optional<DeviceCounters>> before = disks.stream().map(BlockDevice::counters).toList();
    Optional<CpuTime> cpuBefore = CpuTime.read(files);
    long errorsBefore = networkErrors(files);
    long start = System.nanoTime();
    while (System.nanoTime() - start < watchNs && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(watchNs - (System.nanoTime() - start));
    }
    double elapsedMs = (System.nanoTime() - start) / 1e6;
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
        cpuBefore.flatMap(
            earlier -> CpuTime.read(files).map(now -> now.stealPercentSince(earlier)));
    return new IdleWatch(busyPercent, requests, stealPercent, networkErrors(files) - errorsBefore);
  }

  private static long networkErrors(KernelFiles files) {
    return NetworkReader.read(files).stream()
        .filter(each -> each.physical() && each.link().errors() != null)
        .mapToLong(each -> each.link().errors())
        .sum();
  }
}
