package org.ackmark.bench.machine;

import java.util.concurrent.TimeUnit;

/**
 * Shortens the waits for an idle disk in Ackmark's own tests. A benchmark run normally spends some
 * time monitoring the disk or waiting for it to become idle. The tests share a disk that is never
 * idle, so each of their runs would wait for several seconds. The build limits this time with the
 * property {@code -Dackmark.longestDiskWaitMs}. Do not set the property for real measurements.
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
