package org.ackmark.wal.errors;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** How a program calls that outlives a {@link VirtualMachineError}. */
public final class ShortOfMemory {
  private static final int STUCK_SECONDS = 30;

  private ShortOfMemory() {}

  /** A call of the log or the store. */
  @FunctionalInterface
  public interface Call {
    /** Makes the call. */
    void run() throws Exception;
  }

  /** Returns whether the call worked; fails unless an error is the cause of what it throws. */
  public static boolean attempt(Call call) {
    try {
      call.run();
      return true;
    } catch (Exception | VirtualMachineError e) {
      requireCausedByError(e);
      return false;
    }
  }

  /** A replica reports its error to the leader as text. */
  static void requireCausedByError(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof VirtualMachineError || cause.toString().contains("planned, at ")) {
        return;
      }
    }
    throw new AssertionError("it does not name its cause", failure);
  }

  /** Closes once more when the heap has room again, as {@code close} asks after an error. */
  public static void close(AutoCloseable closeable) {
    attempt(closeable::close);
    Heap.recover();
    attempt(closeable::close);
  }

  /** Starts the call on a thread of its own; the result waits for it, and fails if it is stuck. */
  public static Callable<Void> inBackground(Call call) {
    FutureTask<Void> task =
        new FutureTask<>(() -> {
          call.run();
          return null;
        });
    Thread thread = Thread.ofPlatform().daemon().start(task);
    return () -> {
      try {
        return task.get(STUCK_SECONDS, TimeUnit.SECONDS);
      } catch (ExecutionException e) {
        throw new AssertionError(e.getCause());
      } catch (TimeoutException e) {
        AssertionError stuck = new AssertionError("stuck");
        stuck.setStackTrace(thread.getStackTrace());
        throw stuck;
      }
    };
  }
}
