package org.ackmark.wal.store;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.ackmark.wal.io.Joining;
import org.ackmark.wal.io.Uninterrupted;

/**
 * Runs tasks in order while their caller goes on. The first ones run on the caller's thread, so
 * that little work needs no thread. After a task has failed, no later one runs. Interrupts are
 * kept, and end no wait. Not thread-safe.
 */
final class SecondThread implements AutoCloseable {
  static final int TASKS_OF_CALLER = 16;

  private static final int WAITING_TASKS = 8;
  private static final long POLL_MS = 10;

  private final String name;
  private final BlockingQueue<Runnable> waiting = new ArrayBlockingQueue<>(WAITING_TASKS);
  private long tasks;
  private Thread thread; // null until it is needed
  private volatile boolean closed;
  private volatile Throwable failure;

  SecondThread(String name) {
    this.name = name;
  }

  /** Blocks while too many tasks wait. Throws what an earlier task has thrown. */
  void run(Runnable task) {
    if (++tasks <= TASKS_OF_CALLER) {
      task.run();
      return;
    }
    if (thread == null) {
      thread =
          Thread.ofPlatform()
              .daemon()
              .name(name)
              .inheritInheritableThreadLocals(false)
              .start(this::work);
    }
    Uninterrupted.run(() -> {
      do {
        throwIfFailed();
      } while (!waiting.offer(task, POLL_MS, TimeUnit.MILLISECONDS));
    });
  }

  private void work() {
    try {
      while (!closed || !waiting.isEmpty()) {
        Runnable task = waiting.poll(POLL_MS, TimeUnit.MILLISECONDS);
        if (task != null) {
          task.run();
        }
      }
    } catch (Throwable e) { // the caller must learn of it
      failure = e;
    }
  }

  /** Blocks until all tasks have run, and throws what one of them has thrown. */
  void finish() {
    close();
    throwIfFailed();
  }

  private void throwIfFailed() {
    switch (failure) {
      case null -> {}
      case Error e -> throw e;
      case RuntimeException e -> throw e;
      default -> throw new IllegalStateException("thread " + name + " was interrupted", failure);
    }
  }

  /** Blocks until the thread has ended. */
  @Override
  public void close() {
    closed = true;
    if (thread != null) {
      var _ = waiting.offer(() -> {}); // wakes it, as a full queue does
      Joining.uninterruptibly(thread);
    }
  }
}
