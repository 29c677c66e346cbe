package org.ackmark.wal.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.wal.Wal;

/**
 * Queues key-value writes that have been appended to the log, and applies them to the visible state
 * once they are acknowledged.
 *
 * <p>No lock is held during an append to the log, because the append may wait for another thread
 * that is also writing to the store. So a write enters the queue first and gets its LSN afterwards.
 * As a result, queue order can differ slightly from LSN order.
 *
 * <p>When a thread receives a record's acknowledgement, it takes a lock and applies every write up
 * to that record. Records are acknowledged in LSN order, so all earlier writes are acknowledged
 * too, and most threads in a group commit find their write already applied. Readers take no lock.
 */
final class ApplyQueue {
  /** In place of an LSN, until the log has returned. */
  private static final long APPENDING = Long.MAX_VALUE;

  /** In place of an LSN, when the log has thrown. */
  private static final long REFUSED = 0;

  /** The time that a thread gets to note the LSN of its write. */
  private static final long PAUSE_NS = 10_000;

  private final Wal log;

  private final Object entering = new Object();
  private volatile PendingWrite newest; // written under entering

  private final PendingWrite head = new PendingWrite(null); // before the oldest; guarded by this
  private volatile StoreState visible; // written under this

  ApplyQueue(Wal log, StoreState recovered) {
    this.log = log;
    this.newest = head;
    this.visible = recovered;
  }

  /** The state after the last applied record; later calls never return an earlier state. */
  StoreState visible() {
    return visible;
  }

  /** Blocks while the log's buffer is full. If it throws, the write is never applied. */
  void append(PendingWrite write) throws IOException {
    ByteBuffer record = StoreRecord.encode(write.batch);
    synchronized (entering) {
      newest.next = write;
      newest = write;
    }
    try {
      write.lsn = log.append(record);
    } catch (Throwable e) {
      write.lsn = REFUSED;
      forgetRefused(); // a log that refuses may never acknowledge again
      throw e;
    }
  }

  private synchronized void forgetRefused() {
    PendingWrite last = newest;
    for (PendingWrite before = head; before != last; ) {
      PendingWrite write = before.next;
      if (write.lsn == REFUSED && write != last) {
        before.next = write.next;
      } else {
        before = write;
      }
    }
  }

  /**
   * Makes every write up to this one visible; the log has acknowledged it.
   *
   * @return whether the write changed anything: false when a version in it was not newer
   */
  boolean acknowledged(PendingWrite write) {
    if (visible.lsn() < write.lsn) {
      applyUpTo(write.lsn);
    }
    if (write.batch != null) {
      throw notOurs(write.lsn);
    }
    return write.tookEffect;
  }

  private synchronized void applyUpTo(long lsn) {
    StoreState state = visible;
    try {
      while (state.lsn() < lsn) {
        state = awaitWrite(state.lsn() + 1).applyTo(state);
      }
    } finally { // also after an OutOfMemoryError, because a write is applied only once
      visible = state;
    }
  }

  /** The log has given out this LSN, but the thread that got it may not have noted it yet. */
  private PendingWrite awaitWrite(long lsn) {
    PendingWrite last = newest;
    boolean interrupted = false;
    try {
      while (true) {
        PendingWrite found = find(lsn, last);
        if (found == null) {
          throw notOurs(lsn);
        } else if (found.lsn == lsn) {
          return found;
        }
        interrupted |= Thread.interrupted(); // otherwise it would not pause
        LockSupport.parkNanos(PAUSE_NS);
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /**
   * Looks for the write with this LSN up to {@code last}, and unlinks those with lower LSNs.
   *
   * @return that write; otherwise one that had no LSN yet; otherwise null
   */
  private PendingWrite find(long lsn, PendingWrite last) {
    PendingWrite appending = null;
    for (PendingWrite before = head; before != last; ) {
      PendingWrite write = before.next;
      long its = write.lsn;
      if (its == lsn) {
        return write;
      } else if (its < lsn && write != last) { // the next write will be linked to the last one
        before.next = write.next;
      } else {
        appending = its == APPENDING ? write : appending;
        before = write;
      }
    }
    return appending;
  }

  private static IllegalStateException notOurs(long lsn) {
    return new IllegalStateException(
        "lsn=" + lsn + ": another writer has appended to this log or truncated it");
  }

  static final class PendingWrite {
    private Batch batch; // null once it is applied, which comes before its state is visible
    private boolean tookEffect; // set when it is applied
    private volatile long lsn = APPENDING;
    private volatile PendingWrite next;

    PendingWrite(Batch batch) {
      this.batch = batch;
    }

    long lsn() {
      return lsn;
    }

    private StoreState applyTo(StoreState state) {
      SortedTree treeAfter = state.treeAfter(batch);
      StoreState after = state.next(batch, treeAfter);
      tookEffect = treeAfter != null;
      batch = null;
      return after;
    }
  }
}
