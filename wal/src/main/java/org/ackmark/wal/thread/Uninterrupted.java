package org.ackmark.wal.thread;

/** Runs a blocking call uninterruptibly, for operations that must not be left incomplete. */
public final class Uninterrupted {
  private Uninterrupted() {}

  /**
   * A blocking call that can be retried after an interrupt.
   *
   * @param <E> the other checked exception that the call throws
   */
  @FunctionalInterface
  public interface Wait<E extends Exception> {
    /** Blocks until the wait is over. */
    void run() throws E, InterruptedException;
  }

  /** Runs the call to completion, retrying after each interrupt. Preserves the interrupt status. */
  public static <E extends Exception> void run(Wait<E> wait) throws E {
    boolean interrupted = false;
    try {
      while (true) {
        try {
          wait.run();
          return;
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
