package org.ackmark.wal.commit;

import java.io.IOException;

/**
 * The period between two truncations of a log's tail. LSNs are reused after a truncation, so an LSN
 * alone does not identify a record. A thread that waits for a record's acknowledgement saves the
 * current epoch. Before reporting success, the thread uses that epoch to check that the record has
 * not been truncated.
 *
 * <p>A waiting thread must read the current epoch before it compares the record's LSN with the
 * log's last appended LSN. The truncating thread calls {@link #cutAfter} before it changes any of
 * the log's positions, and publishes the {@link #next} epoch when new records can be appended. The
 * waiting thread therefore either sees the log as it is after the truncation, or finds the
 * truncation recorded in its epoch.
 *
 * <p>Any number of threads may check whether a record still exists, but only one thread at a time
 * may truncate the log. The check is cheap, because it reads two fields that change only during a
 * truncation.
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
