package org.ackmark.quorum.log;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.ackmark.wal.io.Uninterrupted;

/** Waits for a future without letting the waiting thread run other {@code ForkJoinPool} tasks. */
final class Futures {
  private Futures() {}

  /**
   * Like {@link CompletableFuture#join}. There a worker of a {@code ForkJoinPool} would run other
   * tasks of its pool meanwhile, and those would enter the log in the middle of this call.
   */
  static <T> T join(CompletableFuture<T> future) {
    CountDownLatch done = new CountDownLatch(1);
    var _ = future.whenComplete((_, _) -> done.countDown());
    Uninterrupted.run(() -> done.await());
    return future.join();
  }
}
