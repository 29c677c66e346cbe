package org.ackmark.bench.trace;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.Path;
import org.ackmark.bench.machine.device.SystemCalls;

/**
 * Mounts tracefs without a mount point; see fsmount(2). The mount is in no mount table, and the
 * kernel removes it when this process ends, even by SIGKILL. Thread-safe.
 */
final class PrivateTracefs {
  // These numbers are the same on x86-64 and ARM64.
  private static final long FSOPEN = 430;
  private static final long FSCONFIG = 431;
  private static final long FSMOUNT = 432;
  private static final long CLOEXEC = 1;
  private static final long CMD_CREATE = 6;

  private static Path root; // null until it is mounted

  private PrivateTracefs() {}

  /** Returns the root directory of the mount, which the first call creates. */
  static synchronized Path root() throws IOException {
    if (root == null) {
      // With the process ID in place of "self", a child process can use the path too.
      root = Path.of("/proc/self").toRealPath().resolve("fd/" + mount());
    }
    return root;
  }

  private static long mount() throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      long context = call("fsopen", FSOPEN, arena.allocateFrom("tracefs").address(), CLOEXEC);
      try {
        call("fsconfig", FSCONFIG, context, CMD_CREATE);
        return call("fsmount", FSMOUNT, context, CLOEXEC);
      } finally {
        SystemCalls.close((int) context);
      }
    }
  }

  private static long call(String name, long number, long first, long second) throws IOException {
    return SystemCalls.checked(SystemCalls.syscall(number, first, second, 0), name);
  }
}
