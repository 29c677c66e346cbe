package org.ackmark.bench.measure;

import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.machine.KernelFiles;

/**
 * Reads this process's storage I/O byte counters from {@code /proc/self/io}. Results are empty if
 * the kernel has no I/O accounting.
 */
final class ProcessIo {
  private static final Path FILE = Path.of("/proc/self/io");

  private ProcessIo() {}

  static Optional<Long> readBytes() {
    return KernelFiles.value(FILE, "read_bytes:");
  }

  static Optional<Long> writtenBytes() {
    return KernelFiles.value(FILE, "write_bytes:");
  }
}
