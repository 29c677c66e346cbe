package org.ackmark.quorum.log;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Serialises the steps of an asynchronous operation that produces one result. Steps run one at a
 * time on the calling threads, and are ignored once the result is set. The lock is released before
 * the result is delivered. Otherwise a callback that waits for another thread's step would
 * deadlock. Thread-safe.
 */
final class Steps<T> {
  private final CompletableFuture<T> outcome = new CompletableFuture<>();
  private final AtomicReference<Runnable> ending = new AtomicReference<>(); // completes the outcome

  CompletableFuture<T> outcome() {
    return outcome;
  }

  /** Runs a step, possibly within another one, unless the process is over. */
  void take(Runnable step) {
    synchronized (this) {
      if (!isOver()) {
        run(step);
      }
    }
    publish();
  }

  /** An exception ends the process, because later steps can't rely on one that is half done. */
  private void run(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | Error e) {
      fail(new IOException(e));
    }
  }

  private void publish() {
    if (isOver() && !Thread.holdsLock(this)) {
      ending.get().run();
    }
  }

  boolean isOver() {
    return ending.get() != null;
  }

  boolean succeed(T value) {
    return end(() -> outcome.complete(value));
  }

  /** Does not wait for a step in progress, which a frozen disk may hold up. */
  boolean fail(Exception failure) {
    return end(() -> outcome.completeExceptionally(failure));
  }

  private boolean end(Runnable publishing) {
    boolean ends = ending.compareAndSet(null, publishing);
    publish();
    return ends;
  }
}
