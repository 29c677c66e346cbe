package org.ackmark.quorum.net;

/** Provides a node's monotonic and wall clocks, and schedules delayed tasks. Thread-safe. */
public interface Timer {

  /** Monotonic time in nanoseconds from any origin, for timeouts and intervals. */
  long nowNs();

  /**
   * The node's wall clock in microseconds since 1970. It may be wrong, and may jump. Only protocols
   * whose documentation says so rely on it.
   */
  long wallMicros();

  /**
   * Runs the task once after the delay, on a thread of the timer. The task must not block that
   * thread.
   *
   * @param delayNs delay in nanoseconds, not negative
   * @return a handle that cancels the task
   */
  Pending schedule(long delayNs, Runnable task);

  /** A scheduled task, which may have run already. */
  @FunctionalInterface
  interface Pending {
    /** Prevents the task from running, unless it has begun. */
    void cancel();
  }
}
