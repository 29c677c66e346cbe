package org.ackmark.wal.commit;

/**
 * Holds the background writer back while listeners append records, which their own thread writes
 * afterwards. The writer polls meanwhile, and takes over if a listener blocks. Thread-safe.
 */
final class DeferredWrite {
  private static final long PATIENCE_NS = 2_000_000;

  private volatile boolean open;
  private volatile boolean polled;
  private boolean heldBack;
  private volatile long begunNs = System.nanoTime();

  /** Returns whether the writer must be woken, so that it polls. */
  boolean begin() {
    if (!open) {
      begunNs = System.nanoTime();
      open = true;
    }
    return !polled;
  }

  void end() {
    if (open) {
      open = false;
    }
  }

  boolean isOpen() {
    return open;
  }

  /** Only the writer may ask. */
  boolean holdsBack() {
    heldBack = open && System.nanoTime() - begunNs < PATIENCE_NS;
    return heldBack;
  }

  /** Returns how long the writer may sleep; 0 until it is woken. */
  long pollIntervalNs() {
    // One more look, because a record or the end of the patience may have come since the last one.
    boolean again = polled || heldBack;
    polled = false; // first, so that a caller of begin either sees this or is seen below
    long leftNs = begunNs + PATIENCE_NS - System.nanoTime();
    polled = leftNs > 0;
    return polled || again ? Math.max(1, leftNs) : 0;
  }
}
