package org.ackmark.bench.measure;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ackmark.bench.replicas.Replicas;

/**
 * Makes a window pay for the writes that it leaves to the kernel and to its followers. It syncs
 * through the log, so it needs no counter of the device, and reaches other hosts.
 */
record WriteBack(CleanedLog log, Optional<Replicas> replicas) {
  private static final long POLL_INTERVAL_NS = 1_000_000;

  /**
   * Blocks until every replica has synced all records, and returns that {@link System#nanoTime}.
   * The writers must be idle.
   */
  long await() throws IOException, InterruptedException {
    long lsn = log.lastLsn();
    if (lsn > 0) {
      log.sync(lsn);
    }
    while (replicas.isPresent() && replicas.get().syncedByAll() < lsn) {
      TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL_NS);
    }
    return System.nanoTime();
  }
}
