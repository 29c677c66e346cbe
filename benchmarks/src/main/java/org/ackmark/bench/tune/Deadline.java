package org.ackmark.bench.tune;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Enforces a timeout by interrupting the thread that runs the tuner's load tests. The interrupt has
 * the same effect on a load test as Ctrl-C: the benchmark JVM is stopped, and the result files
 * remain valid.
 */
final class Deadline {
  private final Thread worker = Thread.currentThread();
  private boolean ended; // guarded by this
  private boolean expired; // guarded by this

  private Deadline() {}

  /** Work that blocks, and ends soon after an interrupt. */
  @FunctionalInterface
  interface Work<T> {
    T run() throws IOException, InterruptedException;
  }

  /** Runs the work on this thread, and returns its result; empty if it was stopped. */
  static <T> Optional<T> within(long timeoutNs, Work<T> work)
      throws IOException, InterruptedException {
    if (timeoutNs <= 0) {
      return Optional.empty();
    }
    Deadline deadline = new Deadline();
    // Runs on the thread of the timer, so that a busy common pool can't delay it.
    CompletableFuture.delayedExecutor(timeoutNs, TimeUnit.NANOSECONDS, Runnable::run)
        .execute(deadline::expire);
    try {
      return Optional.of(work.run());
    } catch (IOException | InterruptedException | RuntimeException e) {
      if (deadline.end()) { // an interrupt surfaces as any of these
        return Optional.empty();
      }
      throw e;
    } finally {
      deadline.end();
    }
  }

  private synchronized void expire() {
    if (!ended) {
      expired = true;
      worker.interrupt();
    }
  }

  /** Returns whether the time ran out. If so, clears the interrupt that this has caused. */
  private synchronized boolean end() {
    ended = true;
    if (expired) {
      Thread.interrupted();
    }
    return expired;
  }
}
