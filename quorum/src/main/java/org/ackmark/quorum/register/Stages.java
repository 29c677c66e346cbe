package org.ackmark.quorum.register;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;

/** Passes the failure of a stage on to callers as it was thrown. */
final class Stages {
  private Stages() {}

  /**
   * Returns a stage with the same result, whose failure is the original exception without the
   * wrapper that each step adds.
   */
  static <T> CompletionStage<T> plain(CompletionStage<T> stage) {
    CompletableFuture<T> plain = new CompletableFuture<>();
    stage.whenComplete((value, failure) -> {
      if (failure == null) {
        plain.complete(value);
      } else {
        plain.completeExceptionally(cause(failure));
      }
    });
    return plain;
  }

  static Throwable cause(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }

  /** Blocks until the stage is complete, and throws its failure. */
  static <T> T await(CompletionStage<T> stage) throws IOException, InterruptedException {
    CountDownLatch done = new CountDownLatch(1);
    stage.whenComplete((_, _) -> done.countDown());
    done.await(); // in a future, a worker of a ForkJoinPool would run other tasks meanwhile
    try {
      return stage.toCompletableFuture().get();
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case IOException failure -> throw failure;
        case RuntimeException failure -> throw failure;
        case Throwable failure -> throw new IOException(failure);
      }
    }
  }
}
