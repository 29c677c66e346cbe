package org.ackmark.quorum.log;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.ackmark.wal.thread.Uninterrupted;

/**
 * Runs tasks one after another on a daemon thread. The thread exists only while there is work, so a
 * log that is opened again can use the workers of one that was closed.
 */
final class WorkerThread implements Executor, AutoCloseable {
  private static final long IDLE_MS = 1_000;

  private final String name;

  // guarded by this
  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private Thread thread; // null while there is none
  private boolean closing; // the thread ends as soon as it is idle

  WorkerThread(String name) {
    this.name = name;
  }

  @Override
  public synchronized void execute(Runnable task) {
    if (thread == null) { // first, so that no task is accepted if the thread can't be started
      thread = Thread.ofPlatform().daemon().name(name).start(this::work);
      closing = false;
    }
    tasks.add(task);
    notifyAll();
  }

  private void work() {
    for (Runnable task = next(); task != null; task = next()) {
      try {
        task.run();
      } catch (RuntimeException | Error e) {
        Thread.currentThread()
            .getUncaughtExceptionHandler()
            .uncaughtException(Thread.currentThread(), e);
      }
    }
  }

  /**
   * Allocates nothing: an error here would end the thread while others still queue tasks for it.
   */
  private synchronized Runnable next() {
    var _ = Thread.interrupted(); // a task's interrupt must not reach the next one
    if (tasks.isEmpty() && !closing) {
      try {
        TimeUnit.MILLISECONDS.timedWait(this, IDLE_MS);
      } catch (InterruptedException e) {
        // the idle thread ends early, and the next task starts another
      }
    }
    thread = tasks.isEmpty() ? null : thread;
    return tasks.poll();
  }

  /**
   * Waits until all accepted tasks have run, even when interrupted, unless it is called on the
   * thread itself.
   */
  @Override
  public void close() {
    Thread working;
    synchronized (this) {
      closing = true;
      working = thread;
      notifyAll();
    }
    if (working != null && working != Thread.currentThread()) {
      Uninterrupted.run(working::join);
    }
  }
}
