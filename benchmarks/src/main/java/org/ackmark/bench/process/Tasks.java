package org.ackmark.bench.process;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.model.Reason;

/** Runs work on other threads, and throws its failure in the thread that waits for it. */
public final class Tasks {
  private Tasks() {}

  /** Work that may block or fail, and has no result. */
  public interface Task {
    void run() throws IOException, InterruptedException;
  }

  /** A task that takes one argument. */
  public interface Action<T> {
    void on(T item) throws IOException, InterruptedException;
  }

  /** Returns the task as a future that has not started. */
  public static FutureTask<Void> future(Task task) {
    return new FutureTask<>(() -> {
      task.run();
      return null;
    });
  }

  /** Starts the task on the executor. */
  public static Future<Void> start(Executor executor, Task task) {
    FutureTask<Void> future = future(task);
    executor.execute(future);
    return future;
  }

  /** Starts the task on a new thread, which does not keep the JVM alive. */
  public static Future<Void> start(String threadName, Task task) {
    return start(Thread.ofPlatform().daemon().name(threadName)::start, task);
  }

  /**
   * Applies the action to all items on so many threads, and blocks until the threads have ended.
   * Once it throws, as {@link #results} does, the remaining actions are interrupted.
   */
  public static <T> void forEach(int threads, List<T> items, Action<T> action)
      throws IOException, InterruptedException {
    try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
      try {
        results(items.stream().map(item -> start(pool, () -> action.on(item))).toList());
      } finally {
        pool.shutdownNow();
      }
    }
  }

  /** Waits for each {@link #result} in turn, up to the first failure. */
  public static <T> List<T> results(List<Future<T>> futures)
      throws IOException, InterruptedException {
    List<T> results = new ArrayList<>();
    for (Future<T> future : futures) {
      results.add(result(future));
    }
    return results;
  }

  /**
   * Blocks until the work has ended. Its I/O error or a user's mistake is thrown unchanged; any
   * other failure is a bug, and becomes an {@link IllegalStateException}.
   */
  public static <T> T result(Future<T> future) throws IOException, InterruptedException {
    try {
      return future.get();
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case IOException failure -> throw failure;
        case UsageException mistake -> throw mistake;
        default ->
            throw new IllegalStateException("a thread failed: " + e.getCause(), e.getCause());
      }
    }
  }

  /**
   * Blocks until the work has ended. Any failure becomes an I/O error that begins with these words.
   */
  public static <T> T result(Future<T> future, String whatFailed)
      throws IOException, InterruptedException {
    try {
      return future.get();
    } catch (ExecutionException e) {

      throw new IOException(whatFailed + ": " + Reason.of(e.getCause()), e.getCause());
    }
  }
}
