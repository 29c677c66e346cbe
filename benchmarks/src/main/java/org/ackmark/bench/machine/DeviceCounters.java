package org.ackmark.bench.machine;

import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A block device's I/O counters since boot, read from its sysfs {@code stat} file (kernel:
 * Documentation/block/stat.rst).
 *
 * @param busyMs time in which requests were in flight
 * @param flushes number of completed flush requests; counted since Linux 5.5
 */
record DeviceCounters(
    long reads, long writes, long writtenBytes, long busyMs, Optional<Long> flushes) {
  private static final int SECTOR_BYTES = 512; // the kernel's unit, regardless of the device

  static Optional<DeviceCounters> read(Path stat) {
    try {
      long[] fields =
          KernelFiles.text(stat).stream()
              .flatMap(text -> Stream.of(text.split("\\s+", -1)))
              .mapToLong(Long::parseLong)
              .toArray();
      return fields.length < 11
          ? Optional.empty()
          : Optional.of(
              new DeviceCounters(
                  fields[0],
                  fields[4],
                  fields[6] * SECTOR_BYTES,
                  fields[9],
                  fields.length > 15 ? Optional.of(fields[15]) : Optional.empty()));
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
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
        busyMs + times * other.busyMs,
        flushes.flatMap(own -> other.flushes.map(others -> own + times * others)));
  }
}
