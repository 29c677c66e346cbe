package org.ackmark.quorum.log;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.ackmark.wal.thread.Uninterrupted;

/** Waits for a future without letting the waiting thread run other {@code ForkJoinPool} tasks. */
final class Futures {
  private Futures() {}

  /**
   * Like {@link CompletableFuture#join}. There a worker of a {@code ForkJoinPool} would run other
   * tasks of its pool meanwhile, and those would enter the log in the middle of this call.
   */
  static <T> T join(CompletableFuture<T> future) {
    CountDownLatch done = latchOf(future);
    Uninterrupted.run(() -> done.await());
    return future.join();
  }

  /** Waits for the result, and throws the failure as it was. An interrupt does not end the wait. */
  static <T> T outcome(CompletableFuture<T> future) throws IOException {
    try {
      return join(future);
    } catch (CompletionException e) {
      switch (e.getCause()) {
        case IOException cause -> throw cause;
        case RuntimeException cause -> throw cause;
        case Error cause -> throw cause;
        default -> throw e;
      }
    }
  }

  /**
   * Returns whether the future is done by the {@link System#nanoTime} deadline; ignores interrupts.
   */
  static boolean awaitUntil(CompletableFuture<?> future, long deadlineNs) {
    CountDownLatch done = latchOf(future);
    Uninterrupted.run(() -> {
      var _ = done.await(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS);
    });
    return future.isDone();
  }

  private static CountDownLatch latchOf(CompletableFuture<?> future) {
    CountDownLatch done = new CountDownLatch(1);
    var _ = future.whenComplete((_, _) -> done.countDown());
    return done;
  }
}
