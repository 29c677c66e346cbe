package org.ackmark.bench.jmh;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.openjdk.jmh.infra.Control;

/**
 * Lets JMH's thread follow a load that runs by itself: the thread claims completed operations in
 * batches, and sleeps briefly if there are too few. The load never wakes it, because that would
 * cost a fast log as much as half a sync per group. Any thread may call {@link #done} and {@link
 * #failed}; only JMH's thread calls the others.
 */
final class LoadBatch {
  private static final long POLL_INTERVAL_NS = 5_000_000;

  private final int size;
  private final AtomicLong ended = new AtomicLong();
  private final AtomicReference<Throwable> failure = new AtomicReference<>();
  private long claimed;

  LoadBatch(int size) {
    this.size = size;
  }

  void done() {
    ended.incrementAndGet();
  }

  /** Records that the load has failed; JMH's thread then throws an exception. */
  void failed(Throwable cause) {
    failure.compareAndSet(null, cause);
  }

  /** Waits for another batch, or for the end of the iteration. */
  void await(Control control) throws IOException {
    claimed += size;
    while (ended.get() < claimed && !control.stopMeasurement) {
      throwIfFailed();
      LockSupport.parkNanos(POLL_INTERVAL_NS);
    }
    throwIfFailed();
  }

  void throwIfFailed() throws IOException {
    Throwable cause = failure.get();
    if (cause != null) {
      throw new IOException("the load has failed: " + cause.getMessage(), cause);
    }
  }

  /** Resets the count. The load must be at rest. */
  void begin() {
    ended.set(0);
    claimed = 0;
  }
}
