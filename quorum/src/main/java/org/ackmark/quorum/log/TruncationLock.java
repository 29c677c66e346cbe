package org.ackmark.quorum.log;

import java.io.IOException;
import org.ackmark.wal.io.Uninterrupted;

/**
 * A shared/exclusive lock for the replicated log. Replays and the removal of old records share the
 * lock, and tail truncation holds it exclusively. A tail truncation starts a new leader term, and
 * that start-up must finish within a timeout. The truncation therefore first waits for all running
 * replays, which could otherwise make the start-up time out. Thread-safe.
 */
final class TruncationLock {
  /** A thread that has run out of stack can't notify, so those that wait also poll. */
  private static final long POLL_MS = 1000;

  private final ScopedValue<Boolean> inside = ScopedValue.newInstance();
  private final Workers workers;

  // guarded by this
  private int sharing;
  private int cuts; // waiting or running
  private boolean cutting;

  TruncationLock(Workers workers) {
    this.workers = workers;
  }

  /** Rejects a call that would deadlock on this thread's own replay or reply handling. */
  void requireMayWait(String call) {
    requireOutside(call);
    requireMayBlock(call);
  }

  void requireOutside(String call) {
    if (inside.isBound()) {
      throw new IllegalStateException(
          "call="
              + call
              + ": not allowed in a record visitor, because the call waits for all replays");
    }
  }

  private void requireMayBlock(String call) {
    if (!workers.mayBlock()) {
      throw new IllegalStateException(
          "call=" + call + ": would deadlock, waiting for replies that this thread must handle");
    }
  }

  /** Runs the work with the lock shared, so that no truncation runs concurrently. */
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
      requireMayBlock(call + " during a truncation");
      wait(POLL_MS);
    }
    sharing++;
  }

  /** Runs the truncation with the lock held exclusively. */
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
