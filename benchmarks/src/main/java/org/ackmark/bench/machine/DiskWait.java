package org.ackmark.bench.machine;

import java.util.concurrent.TimeUnit;

/**
 * Bounds how long a run watches its disk, or waits for it to become idle. The build sets {@code
 * -Dackmark.longestDiskWaitMs} for its tests: they share a disk that is never idle, and would wait
 * seconds in every run. A real measurement must not set it.
 */
final class DiskWait {
  private static final long MAX_NS =
      TimeUnit.MILLISECONDS.toNanos(Long.getLong("ackmark.longestDiskWaitMs", Long.MAX_VALUE));

  private DiskWait() {}

  /** Returns {@code usualNs}, or the bound if that is shorter. */
  static long bounded(long usualNs) {
    return Math.min(usualNs, MAX_NS);
  }
}
