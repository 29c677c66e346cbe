package org.ackmark.wal.commit;

import java.util.concurrent.locks.LockSupport;
import org.ackmark.wal.Level;
import org.ackmark.wal.WalOptions;

/**
 * Delays a group commit to collect more commits, if enough commits are already waiting. Equivalent
 * to {@code commit_delay} and {@code commit_siblings} in PostgreSQL.
 */
final class GroupDelay {
  private final Progress progress;
  private final long delayNs;
  private final int siblings;

  GroupDelay(WalOptions options, Progress progress) {
    this.progress = progress;
    this.delayNs = options.groupDelayNs();
    this.siblings = options.groupSiblings();
  }

  void passAbove(long lsn) {
    if (delayNs > 0 && waitingAbove(lsn) >= siblings) {
      LockSupport.parkNanos(this, delayNs);
    }
  }

  /** Approximate; there can be fewer commits than appended records. */
  private long waitingAbove(long lsn) {
    long commits =
        progress.completions().awaited(Level.SYNCED) + (long) progress.waiters().count(siblings);
    return Math.min(commits, progress.appendedLsn() - lsn);
  }
}
