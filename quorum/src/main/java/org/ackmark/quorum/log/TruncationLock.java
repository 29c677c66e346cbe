package org.ackmark.quorum.log;

import java.io.IOException;
import org.ackmark.wal.thread.Uninterrupted;

/**
 * A shared/exclusive lock for the replicated log. Replaying the log and removing its oldest records
 * take the lock in shared mode. Removing the newest records (tail truncation) takes it in exclusive
 * mode.
 *
 * <p>A tail truncation restarts the leader in a new term, and a running replay could delay that
 * restart beyond its timeout. The lock makes the truncation wait for all replays before the restart
 * begins. Thread-safe.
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
              + " is not allowed in a RecordVisitor, because it would deadlock waiting for the"
              + " visitor's own replay to finish");
    }
  }

  private void requireMayBlock(String call) {
    if (!workers.mayBlock()) {
      throw new IllegalStateException(
          "call="
              + call
              + " would deadlock, because it waits for network replies that the calling thread"
              + " itself must process");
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
