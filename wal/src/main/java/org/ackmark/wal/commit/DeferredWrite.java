package org.ackmark.wal.commit;

/**
 * Holds the background writer back while listeners append records, which their own thread writes
 * afterwards. The writer polls meanwhile, and takes over if a listener blocks. Thread-safe.
 */
final class DeferredWrite {
  private static final long PATIENCE_NS = 2_000_000;

  private volatile boolean open;
  private volatile boolean polled;
  private volatile long begunNs = System.nanoTime();

  /** Returns whether the writer must be woken, so that it polls. */
  boolean begin() {
    if (open) {
      return false;
    }
    begunNs = System.nanoTime();
    open = true;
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

  boolean holdsBack() {
    return open && System.nanoTime() - begunNs < PATIENCE_NS;
  }

  /** Returns how long the writer may sleep; 0 until it is woken. */
  long pollIntervalNs() {
    polled = false; // first, so that a caller of begin either sees this or is seen below
    polled = open || System.nanoTime() - begunNs < PATIENCE_NS;
    return polled ? PATIENCE_NS : 0;
  }
}
