package org.ackmark.bench.machine;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Reads the kernel's counters for CPU time and for bytes written to a directory's block device.
 * Each reading opens a few small files, so call this class outside timed code. Thread-safe.
 *
 * <p>The byte count comes from the sectors written to the file system's block device. It includes
 * journal writes and writes by other processes, and counts mirrored writes once, unless the file
 * system itself mirrors them.
 *
 * <p>The per-process counter {@code write_bytes} in {@code /proc/self/io} is not used, because it
 * overstates the bytes written. It counts pages when they become dirty, even if they never reach
 * the disk. It also counts a whole folio (a group of pages) when only one disk block of the folio
 * is written.
 *
 * <p>The CPU time advances in steps of 10 ms. It includes the JVM's JIT compiler and garbage
 * collector, but not the kernel's own threads, such as those for write-back and the journal.
 */
public record UsageCounter(List<BlockDevice> devices, List<ProcessHandle> processes) {

  /** Returns the counter for a directory and this process. */
  public static UsageCounter of(MeasuredDirectory directory) {
    return new UsageCounter(
        directory.devices().stream().flatMap(it -> counting(it).stream()).toList(),
        List.of(ProcessHandle.current()));
  }

  /**
   * Returns a counter that includes the processes which this one has started so far. Its CPU time
   * is absent once one of them has ended.
   */
  public UsageCounter withDescendants() {
    ProcessHandle self = ProcessHandle.current();
    return new UsageCounter(devices, Stream.concat(Stream.of(self), self.descendants()).toList());
  }

  /** Returns a counter of CPU time only. */
  public UsageCounter withoutDevice() {
    return new UsageCounter(List.of(), processes);
  }

  /** Some kernels count nothing for a stacked device or for a partition of a multipath drive. */
  private static Optional<BlockDevice> counting(BlockDevice device) {
    if (device.counters().filter(counted -> counted.writtenBytes() > 0).isPresent()) {
      return Optional.of(device);
    }
    return device.below().size() == 1 ? counting(device.below().getFirst()) : Optional.empty();
  }

  public Usage read() {
    return new Usage(deviceBytes(), cpuNs());
  }

  /** Returns the bytes written since boot; absent without a device that counts them. */
  public OptionalLong deviceBytes() {
    return BlockDevice.sum(devices).stream().mapToLong(DeviceCounters::writtenBytes).findFirst();
  }

  /**
   * Returns the time since boot in which the device had requests; absent without exactly one that
   * counts it.
   */
  public Optional<Long> deviceBusyNs() {
    return BlockDevice.sum(devices)
        .filter(_ -> devices.size() == 1 && devices.getFirst().hasIoStats())
        .map(it -> it.busyMs() * 1_000_000);
  }

  private OptionalLong cpuNs() {
    long sum = 0;
    for (ProcessHandle process : processes) {
      Optional<Duration> used = process.info().totalCpuDuration();
      if (used.isEmpty()) {
        return OptionalLong.empty();
      }
      sum += used.get().toNanos();
    }
    return OptionalLong.of(sum);
  }
}
