package org.ackmark.bench.machine.device;

import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.machine.KernelFiles;

/** Asks the kernel which mount holds a file, without accessing the file itself. */
public final class MountId {
  private static final int O_PATH = 0x200000;
  private static final String KEY = "mnt_id:";

  private MountId() {}

  /**
   * Returns the first field of the mount's line in {@code mountinfo}; empty if the file is gone.
   */
  public static Optional<String> of(Path file) {
    int fd = SystemCalls.open(file.toString(), O_PATH);
    if (fd < 0) {
      return Optional.empty();
    }
    try {
      return KernelFiles.value(Path.of("/proc/self/fdinfo/" + fd), KEY).map(String::valueOf);
    } finally {
      SystemCalls.close(fd);
    }
  }
}
