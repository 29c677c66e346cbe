package org.ackmark.quorum.net;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A {@link Timer} backed by the system clocks, with one thread that runs delayed tasks. If a task
 * throws, the exception goes to that thread's uncaught-exception handler. Thread-safe.
 */
public final class LocalTimer implements Timer, AutoCloseable {
  private final ScheduledThreadPoolExecutor executor;

  /** Creates a timer; its thread starts with the first task. */
  public LocalTimer() {
    executor =
        new ScheduledThreadPoolExecutor(
            1,
            Thread.ofPlatform().daemon().name("ackmark-timer").factory(),
            new ThreadPoolExecutor.DiscardPolicy());
    executor.setRemoveOnCancelPolicy(true); // most deadlines are cancelled early
    executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  @Override
  public long nowNs() {
    return System.nanoTime();
  }

  @Override
  public long wallMicros() {
    return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
  }

  @Override
  public Pending schedule(long delayNs, Runnable task) {
    if (delayNs < 0) {
      throw new IllegalArgumentException("delayNs=" + delayNs);
    }
    Future<?> scheduled =
        executor.schedule(() -> runReporting(task), delayNs, TimeUnit.NANOSECONDS);
    return () -> scheduled.cancel(false);
  }

  /**
   * Reports exceptions, which the executor would otherwise store in a future that is never read.
   */
  private static void runReporting(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException | Error e) {
      Thread thread = Thread.currentThread();
      thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
    }
  }

  /** Stops the timer. Tasks that have not run, and those scheduled later, are dropped. */
  @Override
  public void close() {
    executor.shutdown();
  }
}
