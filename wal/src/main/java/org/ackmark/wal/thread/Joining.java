package org.ackmark.wal.thread;

/**
 * Joins threads uninterruptibly, so that a file is never closed while a thread still uses it.
 * Preserves the caller's interrupt status.
 */
public final class Joining {
  private Joining() {}

  /** Blocks until all threads have ended, even when interrupted. */
  public static void uninterruptibly(Iterable<Thread> threads) {
    threads.forEach(Joining::uninterruptibly);
  }

  /** Blocks until the thread has ended, even when interrupted. */
  public static void uninterruptibly(Thread thread) {
    Uninterrupted.run(() -> thread.join());
  }
}
