package org.ackmark.quorum.log;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * A {@link Workers} implementation that calls acknowledgement listeners on the network thread, and
 * runs blocking work on one background thread.
 */
final class NetworkWorkers implements Workers {
  private final WorkerThread background;
  private final Executor network;
  private volatile Thread completionThread; // the network thread; null before it has run a task
  private volatile boolean closed;

  NetworkWorkers(String name, Executor network) {
    this.background = new WorkerThread(name + "-background");
    this.network = network;
    network.execute(() -> completionThread = Thread.currentThread());
  }

  @Override
  public Executor completions() {
    return this::complete;
  }

  private void complete(Runnable task) {
    try {
      network.execute(() -> {
        completionThread = Thread.currentThread();
        task.run();
      });
    } catch (RejectedExecutionException e) {
      if (!closed) { // otherwise the network has ended after the log, and no caller waits
        throw e;
      }
    }
  }

  /** Runs the task on the network thread, or drops it like a message if the network is closed. */
  void executeUnlessClosed(Runnable task) {
    try {
      network.execute(task);
    } catch (RejectedExecutionException e) {
      // callers learn after the timeout that no replica answers
    }
  }

  @Override
  public Executor background() {
    return background;
  }

  @Override
  public boolean mayBlock() {
    return Thread.currentThread() != completionThread;
  }

  @Override
  public void close() {
    background.close();
    if (mayBlock()) {
      awaitCompletions();
    }
    closed = true;
  }

  private void awaitCompletions() {
    try {
      Futures.join(CompletableFuture.runAsync(() -> {}, network));
    } catch (RejectedExecutionException e) {
      throw new IllegalStateException(
          "the network is already closed; close the replicated log before its network", e);
    }
  }
}
