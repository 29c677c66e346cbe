package org.ackmark.bench.measure;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.ackmark.bench.machine.IdleCpu;
import org.ackmark.bench.replicas.Replicas;

/**
 * Makes a window pay for the writes that it leaves to the kernel and to its followers. It syncs
 * through the log, so it needs no counter of the device, and reaches other hosts. Thread-safe.
 */
final class WriteBack {
  private static final long POLL_INTERVAL_NS = 1_000_000;

  private final CleanedLog log;
  private final Optional<Replicas> replicas;
  private final LongAdder spentNs = new LongAdder();
  private volatile double idleShare;

  WriteBack(CleanedLog log, Optional<Replicas> replicas) {
    this.log = log;
    this.replicas = replicas;
  }

  /** Returns the time of all waits so far, which is what the slowest device has needed. */
  long spentNs() {
    return spentNs.sum();
  }

  /**
   * Blocks until every replica has synced the records so far, and returns that {@link
   * System#nanoTime}.
   */
  long await() throws IOException, InterruptedException {
    long startNs = System.nanoTime();
    IdleCpu idle = IdleCpu.fromNow();
    long lsn = log.lastLsn();
    if (lsn > 0) {
      log.sync(lsn);
    }
    while (replicas.isPresent() && replicas.get().syncedByAll() < lsn) {
      TimeUnit.NANOSECONDS.sleep(POLL_INTERVAL_NS);
    }
    spentNs.add(System.nanoTime() - startNs);
    long endNs = System.nanoTime();
    idleShare = idle.share();
    return endNs;
  }

  /** Returns how idle the CPUs were during the last wait. */
  double lastIdleShare() {
    return idleShare;
  }
}
