package org.ackmark.bench.machine;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Waits for the disk to become idle, so that write-back does not disturb the next measurement. */
final class SettledDisk {
  private static final long POLL_INTERVAL_MS = 50;
  private static final long TIMEOUT_MS =
      TimeUnit.NANOSECONDS.toMillis(DiskWait.bounded(1_000_000_000L));

  private SettledDisk() {}

  static void awaitIdle(List<BlockDevice> disks) throws InterruptedException {
    long before = writes(disks);
    for (long waitedMs = 0; waitedMs < TIMEOUT_MS; waitedMs += POLL_INTERVAL_MS) {
      Thread.sleep(POLL_INTERVAL_MS);
      long now = writes(disks);
      if (now == before) {
        return;
      }
      before = now;
    }
  }

  private static long writes(List<BlockDevice> disks) {
    return disks.stream()
        .map(BlockDevice::counters)
        .flatMap(Optional::stream)
        .mapToLong(DeviceCounters::writes)
        .sum();
  }
}
