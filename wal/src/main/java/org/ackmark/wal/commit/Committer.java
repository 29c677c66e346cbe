package org.ackmark.wal.commit;

import java.io.IOException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.ackmark.wal.thread.Joining;

/**
 * A background thread that writes and syncs the log while there is pending work. The thread is
 * started when it is first needed. If a write or sync throws an exception, the log is marked as
 * failed, but the thread keeps running.
 */
final class Committer {
  private final Progress progress;
  private final String name;
  private final BooleanSupplier hasWork;
  private final Step round;
  private final LongSupplier spinNs;
  private final LongSupplier pollIntervalNs;
  private final Parking parking = new Parking();
  private final BooleanSupplier ready = this::isReady;
  private volatile Thread thread;
  private volatile boolean closed;

  /**
   * Creates a thread without starting it.
   *
   * @param hasWork whether a round should run; always false once the log has failed
   * @param spinNs how long to spin before sleeping
   */
  Committer(Progress progress, String name, BooleanSupplier hasWork, Step round, long spinNs) {
    this(progress, name, hasWork, round, () -> spinNs, () -> 0);
  }

  /**
   * Creates a thread that also polls for work every {@code pollIntervalNs}; 0: only when signalled.
   */
  Committer(
      Progress progress,
      String name,
      BooleanSupplier hasWork,
      Step round,
      LongSupplier spinNs,
      LongSupplier pollIntervalNs) {
    this.progress = progress;
    this.name = name;
    this.hasWork = hasWork;
    this.round = round;
    this.spinNs = spinNs;
    this.pollIntervalNs = pollIntervalNs;
  }

  private boolean isReady() {
    return closed || hasWork.getAsBoolean();
  }

  /** Must be called after each change that creates work. */
  void signal() {
    if (thread == null) {
      start();
    }
    parking.signal();
  }

  private synchronized void start() {
    if (thread == null && !closed) {
      thread = LogThreads.start(name, this::work);
    }
  }

  boolean isActive() {
    return thread != null && !parking.isParked();
  }

  private void work() {
    while (!closed) {
      try {
        parking.await(ready, spinNs.getAsLong(), pollIntervalNs);
        if (!closed) {
          round.run();
        }
      } catch (IOException e) {
        // the log has failed or was truncated, and every waiting thread knows
      } catch (Throwable e) {
        progress.fail(e);
      }
    }
  }

  /** Ends the thread after its current round; blocks until then. */
  void close() {
    Thread running;
    synchronized (this) {
      closed = true;
      running = thread;
    }
    parking.signal();
    if (running != null) {
      Joining.uninterruptibly(running);
    }
  }
}
