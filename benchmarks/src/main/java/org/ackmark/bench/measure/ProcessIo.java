package org.ackmark.bench.measure;

import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.machine.KernelFiles;

/** The bytes that this process has moved from and to devices; empty if the kernel counts none. */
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
