package org.ackmark.bench.machine;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.model.environment.Device;

/**
 * A block device and its underlying devices, as described by sysfs.
 *
 * @param recorded the device properties that are stored with benchmark results
 * @param kind the device type, such as {@code virtio}, {@code scsi}, {@code partition}, {@code dm}
 *     or {@code loop}; {@code other} if the type is not recognised
 * @param detail function of a stacked device, such as {@code crypt} or {@code raid1}
 * @param volatileCache whether the device itself reports a volatile cache, whatever the kernel was
 *     told; empty if its driver does not say
 * @param repair the state of a RAID that is not sound and idle, such as {@code degraded}
 * @param below the underlying devices; empty for a disk
 * @param counting the {@code /sys} directories with the request and flush counters: the device's
 *     own directory or, for a multipath NVMe drive, one directory per hidden path device
 */
public record BlockDevice(
    Device recorded,
    String kind,
    Optional<String> detail,
    Optional<Long> nrRequests,
    Optional<Boolean> discards,
    Optional<Boolean> volatileCache,
    Optional<String> repair,
    List<BlockDevice> below,
    List<Path> counting) {
  BlockDevice on(List<BlockDevice> devices) {
    return new BlockDevice(
        recorded, kind, detail, nrRequests, discards, volatileCache, repair, devices, counting);
  }

  /** Returns whether the kernel counts its writes and its busy time. */
  boolean hasIoStats() {
    return counting.stream()
        .allMatch(at -> KernelFiles.flag(at.resolve("queue/iostats")).orElse(true));
  }

  /** Returns whether the device and the kernel agree that it has no volatile cache. */
  public boolean needsNoFlush() {
    return isWriteThrough() && volatileCache.equals(Optional.of(false));
  }

  /** Returns the kernel's name, such as {@code nvme0n1}. */
  public String name() {
    return recorded.name();
  }

  /** Returns this device and all devices below it, from the top. */
  public Stream<BlockDevice> chain() {
    return Stream.concat(Stream.of(this), below.stream().flatMap(BlockDevice::chain));
  }

  /** Returns the disks at the bottom of the device stack. */
  public Stream<BlockDevice> disks() {
    return below.isEmpty() ? Stream.of(this) : below.stream().flatMap(BlockDevice::disks);
  }

  /**
   * Returns the devices that count the flushes of the disks: the disks themselves, or the multipath
   * device of the device mapper above them, whose paths count none.
   */
  Stream<BlockDevice> countingFlushes() {
    return below.isEmpty() || detail.equals(Optional.of("mpath"))
        ? Stream.of(this)
        : below.stream().flatMap(BlockDevice::countingFlushes);
  }

  /** Returns whether the kernel sends the device no flushes. */
  public boolean isWriteThrough() {
    return "write through".equals(recorded.writeCache());
  }

  Optional<DeviceCounters> counters() {
    return counters(counting);
  }

  /** Returns the sum of the devices' counters; empty if there is none, or one has none. */
  static Optional<DeviceCounters> sum(List<BlockDevice> devices) {
    return counters(devices.stream().flatMap(it -> it.counting.stream()).toList());
  }

  static Optional<DeviceCounters> counters(List<Path> folders) {
    return folders.stream()
        .map(each -> DeviceCounters.read(each.resolve("stat")))
        .reduce((one, other) -> one.flatMap(a -> other.map(a::plus)))
        .orElse(Optional.empty());
  }

  /** Describes the devices: {@code dm-0 (crypt) on nvme0n1p2 on nvme0n1}. */
  public String describe() {
    String self = name() + detail.map(d -> " (" + d + ")").orElse("");
    if (below.isEmpty()) {
      return self;
    }
    return self
        + below.stream().map(BlockDevice::describe).collect(Collectors.joining(" + ", " on ", ""));
  }
}
