package org.ackmark.bench.machine;

import java.util.concurrent.TimeUnit;

/**
 * Caps the time that a benchmark run spends monitoring the disk or waiting for it to become idle.
 * The cap exists for Ackmark's own tests, which share a disk that is never idle. Without the cap,
 * every test run would wait for several seconds. The build sets the cap with {@code
 * -Dackmark.longestDiskWaitMs}. Do not set the property for real measurements.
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
