package org.ackmark.bench.trace;

import java.util.Map;
import java.util.Optional;

/**
 * The system call numbers and open flags that differ between CPU architectures.
 *
 * @param callsWithBytes the calls whose own events would hold the bytes that are written, by number
 * @param direct {@code O_DIRECT}
 * @param directory {@code O_DIRECTORY}
 */
record Architecture(Map<Long, String> callsWithBytes, int direct, int directory) {
  static final Architecture X86_64 =
      new Architecture(Map.of(1L, "write", 18L, "pwrite64"), 0x4000, 0x10000);
  static final Architecture ARM64 =
      new Architecture(Map.of(64L, "write", 68L, "pwrite64"), 0x10000, 0x4000);

  /** Returns the architecture for an {@code os.arch} value; empty if it is unsupported. */
  static Optional<Architecture> named(String name) {
    return switch (name) {
      case "amd64" -> Optional.of(X86_64);
      case "aarch64" -> Optional.of(ARM64);
      default -> Optional.empty();
    };
  }
}
