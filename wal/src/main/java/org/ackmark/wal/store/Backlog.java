package org.ackmark.wal.store;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.ackmark.wal.Wal;

/**
 * Applies backpressure to asynchronous key-value writes by limiting the memory that pending writes
 * use. A write is pending until its future completes. The log buffer's size limit is not enough,
 * because slow callbacks can keep a write pending long after its record has left the buffer.
 * Thread-safe.
 */
final class Backlog {
  static final long MAX_BYTES = 8 << 20;

  /** About what a write takes beside its keys and values. */
  private static final int BYTES_PER_WRITE = 256;

  /** How long the stages must stand still before a writer checks what they wait for. */
  private static final long POLL_MS = 100;

  /** Set on threads that complete stages of any store; two stores may write to each other. */
  private static final ThreadLocal<Boolean> COMPLETES = new ThreadLocal<>();

  private final Wal log;
  private final AtomicLong addedBytes = new AtomicLong();
  private final AtomicLong removedBytes = new AtomicLong();
  private volatile long wakeAtBytes = Long.MAX_VALUE; // of removedBytes; written under this
  private volatile long lockedAtBytes = -1; // of removedBytes, when a stage waited for a lock
  private volatile Thread completionThread; // null before the first stage

  Backlog(Wal log) {
    this.log = log;
  }

  static long bytes(Batch batch) {
    return (long) batch.encodedBytes() + BYTES_PER_WRITE;
  }

  /**
   * If the backlog is full, blocks until half of the limit is left of the current writes. Later
   * writes do not count, or the completion thread, which never waits, could keep others out.
   */
  void awaitRoom() throws InterruptedException {
    long added = addedBytes.get();
    long removed = removedBytes.get();
    if (added - removed >= MAX_BYTES
        && removed != lockedAtBytes
        && COMPLETES.get() == null
        && !log.isCompletionThread()) {
      awaitRemoved(added - MAX_BYTES / 2);
    }
  }

  private synchronized void awaitRemoved(long bytes) throws InterruptedException {
    long before = -1;
    while (true) {
      wakeAtBytes = Math.min(wakeAtBytes, bytes); // before the check
      long removed = removedBytes.get();
      if (removed >= bytes) {
        return;
      } else if (removed == before && waitsForLock(completionThread)) {
        lockedAtBytes = removed; // the writer may hold that lock, so none waits for this stage
        return;
      }
      before = removed;
      wait(POLL_MS);
    }
  }

  private static boolean waitsForLock(Thread thread) {
    if (thread == null) {
      return false;
    }
    Object blocker = LockSupport.getBlocker(thread);
    Class<?> owner = blocker == null ? null : blocker.getClass().getEnclosingClass();
    return thread.getState() == Thread.State.BLOCKED
        || owner == ReentrantLock.class
        || owner == ReentrantReadWriteLock.class;
  }

  void add(long bytes) {
    addedBytes.addAndGet(bytes);
  }

  /** Notes that this thread completes a stage. */
  void completing() {
    if (completionThread != Thread.currentThread()) {
      completionThread = Thread.currentThread();
      COMPLETES.set(true);
    }
  }

  void remove(long bytes) {
    if (removedBytes.addAndGet(bytes) >= wakeAtBytes) {
      synchronized (this) {
        wakeAtBytes = Long.MAX_VALUE;
        notifyAll();
      }
    }
  }
}
