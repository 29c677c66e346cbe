package org.ackmark.bench.machine;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Counts the flushes of the disks below a directory, which prove that syncs reach the device. The
 * count includes the flushes of all processes that use the disks.
 */
public final class FlushCounter {
  private final List<BlockDevice> devices;

  private FlushCounter(List<BlockDevice> devices) {
    this.devices = List.copyOf(devices);
  }

  /** Returns the counter for a directory; absent if a disk below it counts none. */
  public static Optional<FlushCounter> of(MeasuredDirectory directory) {
    FlushCounter counter = new FlushCounter(directory.countingFlushes());
    return counter.devices.isEmpty() || counter.read().isEmpty()
        ? Optional.empty()
        : Optional.of(counter);
  }

  /**
   * Returns the counter that shows whether a log syncs. Absent also for a disk without a volatile
   * cache, because the kernel sends it no flushes.
   */
  public static Optional<FlushCounter> ofSyncs(MeasuredDirectory directory) {
    return directory.writeCache().equals(Optional.of("write through"))
        ? Optional.empty()
        : of(directory);
  }

  /** Returns the flushes since boot, over all disks. */
  public OptionalLong read() {
    long sum = 0;
    for (BlockDevice device : devices) {
      Optional<Long> flushes = device.counters().flatMap(DeviceCounters::flushes);
      if (flushes.isEmpty()) {
        return OptionalLong.empty();
      }
      sum += flushes.get();
    }
    return OptionalLong.of(sum);
  }
}
