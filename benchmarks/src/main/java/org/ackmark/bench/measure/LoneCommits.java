package org.ackmark.bench.measure;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.ackmark.bench.machine.SyncCounter;

/**
 * Commits records one at a time, and checks that the disk syncs during each. Under load, a log that
 * syncs on a fast timer or skips some syncs can look like one that forms large groups.
 */
final class LoneCommits {
  private static final int MIN_COMMITS = 10;
  private static final int MAX_COMMITS = 32;

  /** Limits the wait for a log that delays its commits to form groups. */
  private static final long ENOUGH_NS = 500_000_000;

  private LoneCommits() {}

  /** Returns the share of commits during which the disk completed a sync. Blocks meanwhile. */
  static double syncedShare(Target target, Records records, SyncCounter disk, Watchdog watchdog)
      throws IOException, InterruptedException {
    AtomicInteger commits = new AtomicInteger();
    int synced = 0;
    long endNs = System.nanoTime() + ENOUGH_NS;
    watchdog.watch("commit", commits::get);
    long before = disk.read();
    while (commits.get() < (System.nanoTime() < endNs ? MAX_COMMITS : MIN_COMMITS)) {
      target.write(records.next());
      long after = disk.read();
      synced += after > before ? 1 : 0;
      before = after;
      commits.incrementAndGet();
    }
    return (double) synced / commits.get();
  }
}
