package org.ackmark.bench.machine;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Waits for the disk to become idle, so that write-back does not disturb the next measurement. */
final class SettledDisk {
  private static final long POLL_INTERVAL_MS = 10;
  private static final long TIMEOUT_MS =
      TimeUnit.NANOSECONDS.toMillis(DiskWait.bounded(1_000_000_000L));

  private SettledDisk() {}

  /** A slow disk may complete nothing between two polls, so it must also have nothing in flight. */
  static void awaitIdle(List<BlockDevice> disks) throws InterruptedException {
    List<DeviceCounters> before = counters(disks);
    for (long waitedMs = 0; waitedMs < TIMEOUT_MS; waitedMs += POLL_INTERVAL_MS) {
      Thread.sleep(POLL_INTERVAL_MS);
      List<DeviceCounters> now = counters(disks);
      if (isIdle(before, now)) {
        return;
      }
      before = now;
    }
  }

  static boolean isIdle(List<DeviceCounters> before, List<DeviceCounters> now) {
    return writes(now) == writes(before) && now.stream().allMatch(it -> it.inFlight() == 0);
  }

  private static long writes(List<DeviceCounters> disks) {
    return disks.stream().mapToLong(DeviceCounters::writes).sum();
  }

  private static List<DeviceCounters> counters(List<BlockDevice> disks) {
    return disks.stream().map(BlockDevice::counters).flatMap(Optional::stream).toList();
  }
}
