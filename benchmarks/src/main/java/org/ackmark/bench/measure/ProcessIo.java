package org.ackmark.bench.measure;

import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.machine.KernelFiles;

/**
 * Reads this process's storage I/O byte counters from {@code /proc/self/io}. Results are empty if
 * the kernel has no I/O accounting.
 */
final class ProcessIo {
  private ProcessIo() {}

  static Optional<Long> readBytes() {
    return count("read_bytes:");
  }

  static Optional<Long> writtenBytes() {
    return count("write_bytes:");
  }

  private static Optional<Long> count(String key) {
    return KernelFiles.lines(Path.of("/proc/self/io")).stream()
        .filter(line -> line.startsWith(key))
        .map(line -> Long.valueOf(line.substring(key.length()).strip()))
        .findFirst();
  }
}
