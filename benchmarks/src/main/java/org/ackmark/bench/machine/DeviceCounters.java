package org.ackmark.bench.machine;

import java.nio.file.Path;
import java.util.Optional;

/**
 * A block device's I/O counters since boot, read from its sysfs {@code stat} file (kernel:
 * Documentation/block/stat.rst).
 *
 * @param inFlight the requests that have not completed yet
 * @param busyMs time in which requests were in flight
 * @param flushes number of completed flush requests; counted since Linux 5.5
 */
record DeviceCounters(
    long reads,
    long writes,
    long writtenBytes,
    long inFlight,
    long busyMs,
    Optional<Long> flushes) {
  private static final int SECTOR_BYTES = 512; // the kernel's unit, regardless of the device

  static Optional<DeviceCounters> read(Path stat) {
    long[] fields = KernelFiles.numbers(KernelFiles.text(stat).orElse(""));
    if (fields.length < 11) {
      return Optional.empty();
    }
    Optional<Long> flushes = fields.length > 15 ? Optional.of(fields[15]) : Optional.empty();
    return Optional.of(
        new DeviceCounters(
            fields[0], fields[4], fields[6] * SECTOR_BYTES, fields[8], fields[9], flushes));
  }

  /** Returns the sum over two devices; time in which both were busy counts twice. */
  DeviceCounters plus(DeviceCounters other) {
    return plus(other, 1);
  }

  DeviceCounters since(DeviceCounters earlier) {
    return plus(earlier, -1);
  }

  private DeviceCounters plus(DeviceCounters other, int times) {
    return new DeviceCounters(
        reads + times * other.reads,
        writes + times * other.writes,
        writtenBytes + times * other.writtenBytes,
        inFlight + times * other.inFlight,
        busyMs + times * other.busyMs,
        flushes.flatMap(own -> other.flushes.map(others -> own + times * others)));
  }
}
