package org.ackmark.quorum.log;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Serialises the steps of an asynchronous operation that produces one result. Steps run one at a
 * time on the calling threads, and are ignored once the result is set. The lock is released before
 * the result is delivered. Otherwise a callback that waits for another thread's step would
 * deadlock. Thread-safe.
 */
final class Steps<T> {
  private final CompletableFuture<T> outcome = new CompletableFuture<>();
  private Runnable ending; // completes the outcome; null until the last step; guarded by this

  CompletableFuture<T> outcome() {
    return outcome;
  }

  /** Runs a step, possibly within another one, unless the process is over. */
  void take(Runnable step) {
    Runnable publishing;
    synchronized (this) {
      if (ending == null) {
        run(step);
      }
      publishing = ending;
    }
    if (publishing != null && !Thread.holdsLock(this)) {
      publishing.run();
    }
  }

  /** An error ends the process, because later steps can't rely on one that is half done. */
  private void run(Runnable step) {
    try {
      step.run();
    } catch (Error e) {
      ending = ending != null ? ending : () -> outcome.completeExceptionally(new IOException(e));
    }
  }

  synchronized boolean isOver() {
    return ending != null;
  }

  boolean succeed(T value) {
    return end(() -> outcome.complete(value));
  }

  boolean fail(Exception failure) {
    return end(() -> outcome.completeExceptionally(failure));
  }

  private boolean end(Runnable publishing) {
    AtomicBoolean ends = new AtomicBoolean();
    take(() -> {
      ending = publishing;
      ends.set(true);
    });
    return ends.get();
  }
}
