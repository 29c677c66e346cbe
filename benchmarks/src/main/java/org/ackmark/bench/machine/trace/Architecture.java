package org.ackmark.bench.machine.trace;

import java.util.Map;
import java.util.Optional;

/** The system call numbers and open flags that differ between CPU architectures. */
enum Architecture {
  X86_64(1, 18, 0x4000, 0x10000),
  ARM64(64, 68, 0x10000, 0x4000);

  @SuppressWarnings("ImmutableEnumChecker") // the map is unmodifiable
  private final Map<Long, String> callsWithBytes;

  private final int direct;
  private final int directory;

  Architecture(long write, long pwrite, int direct, int directory) {
    this.callsWithBytes = Map.of(write, "write", pwrite, "pwrite64");
    this.direct = direct;
    this.directory = directory;
  }

  /** Returns the architecture for an {@code os.arch} value; empty if it is unsupported. */
  static Optional<Architecture> named(String name) {
    return switch (name) {
      case "amd64" -> Optional.of(X86_64);
      case "aarch64" -> Optional.of(ARM64);
      default -> Optional.empty();
    };
  }

  /** Returns the calls whose own events would hold the bytes that are written, by number. */
  Map<Long, String> callsWithBytes() {
    return callsWithBytes;
  }

  /** Returns {@code O_DIRECT}. */
  int direct() {
    return direct;
  }

  /** Returns {@code O_DIRECTORY}. */
  int directory() {
    return directory;
  }
}
