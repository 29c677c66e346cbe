package org.ackmark.wal.spi;

/**
 * Decides whether it is worthwhile for the group commit thread to wait for more records, based on
 * whether records arrived during its recent waits. After several unsuccessful waits in a row,
 * waiting is retried only occasionally. Not thread-safe.
 */
final class WaitHistory {
  private static final int MAX_IN_VAIN = 4;
  private static final int TRIED_ONCE_OF = 32;

  private int inVain;
  private int chances;

  boolean isWorthTrying() {
    return inVain < MAX_IN_VAIN || ++chances % TRIED_ONCE_OF == 0;
  }

  void ended(boolean paid) {
    inVain = paid ? 0 : Math.min(MAX_IN_VAIN, inVain + 1);
  }
}
