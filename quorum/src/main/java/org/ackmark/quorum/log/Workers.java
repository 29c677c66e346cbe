package org.ackmark.quorum.log;

import java.util.concurrent.Executor;
import org.ackmark.quorum.net.Timer;

/**
 * Provides the executors for a replicated log's listeners and background tasks, so that these do
 * not delay network or disk I/O. The protocol itself starts no thread, so it can run either on real
 * threads or on the single thread of a simulation.
 */
public interface Workers extends AutoCloseable {
  /** Calls listeners, one after another, on one thread. */
  Executor completions();

  /**
   * Reads logs and deletes old records, one task after another. These tasks may block on disk I/O.
   */
  Executor background();

  /**
   * Whether the calling thread may block. False if this thread must itself process the event that
   * would end the wait.
   */
  boolean mayBlock();

  /**
   * Waits until all accepted tasks have run; returns at once when a listener calls it. An interrupt
   * does not end the wait; the thread stays interrupted. The workers that this interface's factory
   * methods return can be used again afterwards.
   */
  @Override
  void close();

  /** Returns workers with two threads of their own, which start when they are needed. */
  static Workers threads(String name) {
    WorkerThread completions = new WorkerThread(name + "-completions");
    WorkerThread background = new WorkerThread(name + "-background");
    Runnable closing =
        () -> {
          background.close();
          completions.close();
        };
    return new ExecutorWorkers(completions, background, true, closing);
  }

  /**
   * Returns workers that call listeners on the network thread. That thread also receives the
   * replies that listeners wait for and sends the records that they append, so no other thread has
   * to be woken. Nothing may block there: an append fails with a {@link TooFewReplicasException}
   * when there is no space. If other threads fill the buffer, appends on the network thread may use
   * up to twice the buffer size.
   *
   * @param network runs tasks one after another on one thread; must be closed after the log
   */
  static Workers onNetwork(String name, Executor network) {
    return new NetworkWorkers(name, network);
  }

  /** Returns workers that run everything on the timer's thread without delay, for simulations. */
  static Workers on(Timer timer) {
    Executor timed = task -> timer.schedule(0, task);
    return new ExecutorWorkers(timed, timed, false, () -> {});
  }
}
