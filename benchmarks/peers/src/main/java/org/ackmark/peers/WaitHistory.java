package org.ackmark.peers;

/**
 * Decides whether the group commit thread should spin or wait for more writers. After several unsuccessful waits in a row, waiting is retried only occasionally. Not thread-safe.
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
