package org.ackmark.quorum.log;

import java.io.IOException;
import org.ackmark.wal.io.Uninterrupted;

/**
 * Keeps replays and cleanings apart from cuts. A cut starts a new term, which must serve within the
 * timeout, so it begins only when no visitor can hold it up. Thread-safe.
 */
final class CutGate {
  /** A thread that has run out of stack can't notify, so those that wait also poll. */
  private static final long POLL_MS = 1000;

  private final ScopedValue<Boolean> inside = ScopedValue.newInstance();
  private final Workers workers;

  // guarded by this
  private int sharing;
  private int cuts; // waiting or running
  private boolean cutting;

  CutGate(Workers workers) {
    this.workers = workers;
  }

  /** Refuses a call that would wait for the calling thread: for its replay, or for its replies. */
  void requireMayWait(String call) {
    requireOutside(call);
    requireMayBlock(call);
  }

  void requireOutside(String call) {
    if (inside.isBound()) {
      throw new IllegalStateException(
          "call=" + call + ": it waits for all replays, so a visitor must not make it");
    }
  }

  private void requireMayBlock(String call) {
    if (!workers.mayBlock()) {
      throw new IllegalStateException(
          "call=" + call + ": it would wait for replies that this thread must handle");
    }
  }

  /** Runs the work while no cut runs; others may do the same meanwhile. */
  long betweenCuts(String call, ScopedValue.CallableOp<Long, IOException> work) throws IOException {
    if (inside.isBound()) {
      return work.call();
    }
    Uninterrupted.run(() -> share(call));
    try {
      return ScopedValue.where(inside, true).call(work);
    } finally {
      synchronized (this) {
        sharing--;
        notifyAll();
      }
    }
  }

  private synchronized void share(String call) throws InterruptedException {
    while (cutting || cuts > 0 && workers.mayBlock()) {
      requireMayBlock(call + " during a cut");
      wait(POLL_MS);
    }
    sharing++;
  }

  /** Runs the cut when nothing else runs, and lets nothing begin until it has ended. */
  long cut(String call, ScopedValue.CallableOp<Long, IOException> cut) throws IOException {
    requireMayWait(call);
    boolean begun = false;
    synchronized (this) {
      cuts++;
    }
    try {
      Uninterrupted.run(this::begin);
      begun = true;
      return cut.call();
    } finally {
      synchronized (this) {
        cuts--;
        cutting &= !begun;
        notifyAll();
      }
    }
  }

  private synchronized void begin() throws InterruptedException {
    while (cutting || sharing > 0) {
      wait(POLL_MS);
    }
    cutting = true;
  }
}
