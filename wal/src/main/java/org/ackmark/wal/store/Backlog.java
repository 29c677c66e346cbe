package org.ackmark.wal.store;

import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.wal.Wal;

/**
 * The memory of writes that no thread waits for and whose stage is not complete. The log's buffer
 * does not limit it: a record leaves that buffer long before slow actions on earlier stages have
 * ended. Thread-safe.
 */
final class Backlog {
  static final long MAX_BYTES = 8 << 20;

  /** About what a write takes beside its keys and values. */
  private static final int BYTES_PER_WRITE = 256;

  /**
   * A thread that has run out of stack can't notify, so those that wait also look by themselves.
   */
  private static final long POLL_MS = 1000;

  private final Wal log;
  private final AtomicLong addedBytes = new AtomicLong();
  private final AtomicLong removedBytes = new AtomicLong();
  private volatile long wakeAtBytes = Long.MAX_VALUE; // of removedBytes; written under this
  private volatile Thread completionThread; // for logs that can't tell which one it is

  Backlog(Wal log) {
    this.log = log;
  }

  static long bytes(Batch batch) {
    return (long) batch.encodedBytes() + BYTES_PER_WRITE;
  }

  /**
   * If the backlog is full, blocks until half of the limit is left of the present writes. Later
   * writes do not count, or the completion thread, which never waits, could keep others out.
   */
  void awaitRoom() throws InterruptedException {
    long added = addedBytes.get();
    if (added - removedBytes.get() >= MAX_BYTES
        && Thread.currentThread() != completionThread
        && !log.isCompletionThread()) {
      awaitRemoved(added - MAX_BYTES / 2);
    }
  }

  private synchronized void awaitRemoved(long bytes) throws InterruptedException {
    while (true) {
      wakeAtBytes = Math.min(wakeAtBytes, bytes); // before the check
      if (removedBytes.get() >= bytes) {
        return;
      }
      wait(POLL_MS);
    }
  }

  void add(long bytes) {
    addedBytes.addAndGet(bytes);
  }

  /** For a write of which the log has called the listener, on this thread. */
  void completed(long bytes) {
    if (completionThread != Thread.currentThread()) {
      completionThread = Thread.currentThread();
    }
    remove(bytes);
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
