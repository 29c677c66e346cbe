package org.ackmark.wal.commit;

import java.io.IOException;

/**
 * The period between two truncations of a log's tail. LSNs are reused after a truncation, so an LSN
 * alone does not identify a record. A waiting thread saves the epoch in which its wait began, and
 * uses it to verify that the record still exists before reporting success.
 *
 * <p>A waiting thread must read the current epoch before it compares its LSN with the log's last
 * appended LSN. The truncating thread calls {@link #cutAfter} before it changes any of the log's
 * positions, and publishes the {@link #next} epoch when new records can be appended. The waiting
 * thread therefore either sees the log as it is after the truncation, or finds the truncation
 * recorded in its epoch.
 *
 * <p>Any number of threads may check whether a record still exists, but only one thread at a time
 * may truncate the log. A check reads two fields that only a truncation writes.
 */
public final class Epoch {
  private volatile long keptLsn = Long.MAX_VALUE;
  private volatile Epoch next; // null while no cut has ended this one

  public Epoch() {}

  /** Notes that a truncation removes the records above {@code lsn}. */
  public void cutAfter(long lsn) {
    keptLsn = lsn;
  }

  /** Starts and returns the epoch that follows the truncation. */
  public Epoch next() {
    next = new Epoch();
    return next;
  }

  /** Whether the record that had this LSN in this epoch has since been truncated. */
  public boolean hasLost(long lsn) {
    for (Epoch epoch = this; epoch != null; epoch = epoch.next) {
      if (lsn > epoch.keptLsn) {
        return true;
      }
    }
    return false;
  }

  /** Throws when the record that had this LSN in this epoch was truncated. */
  public void requireKept(long lsn) throws IOException {
    if (hasLost(lsn)) {
      throw cutOff(lsn);
    }
  }

  static IOException cutOff(long lsn) {
    return new IOException("lsn=" + lsn + " was removed by a log truncation");
  }
}
