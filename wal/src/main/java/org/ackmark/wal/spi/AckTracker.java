package org.ackmark.wal.spi;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.wal.AckListener;

/**
 * Tracks the in-flight records of a third-party log, and notifies waiting threads and listeners as
 * the log acknowledges the records, in any order. Records are identified by consecutive numbers
 * (tokens). Tracking a record allocates no memory. Registering a listener takes one compare-and-set
 * operation, and so does acknowledging a record. Thread-safe, except that calls to {@link #next}
 * must be serialised.
 */
public final class AckTracker {
  /** The maximum number of in-flight records: twice the maximum number of writers. */
  public static final int MAX_PENDING = 1 << 17;

  private static final long FULL_SLEEP_NS = 100_000;

  // A slot holds a token, and in its lowest bits one of these states.
  private static final int STATE_BITS = 2;
  private static final int ACKNOWLEDGED = 0;
  private static final int PENDING = 1;
  private static final int CLAIMED = 2; // pending, and one thread is using the slot's listener
  private static final int FAILED = 3;

  private final AtomicLongArray slots = new AtomicLongArray(MAX_PENDING);
  private final AckListener[] listeners = new AckListener[MAX_PENDING];
  private volatile IOException failure; // the first one: a failed log acknowledges nothing more
  private volatile long lastToken; // written by next

  /** Begins after the last record of a log that was opened; 0 for an empty one. */
  public AckTracker(long lastToken) {
    this.lastToken = lastToken;
  }

  /** Returns a token's index in a ring of {@link #MAX_PENDING} slots. */
  public static int index(long token) {
    return (int) (token & (MAX_PENDING - 1));
  }

  private static long slot(long token, int state) {
    return token << STATE_BITS | state;
  }

  /**
   * Returns the token of the next record. Blocks while {@link #MAX_PENDING} records are in flight.
   *
   * @throws IOException if the log has failed
   */
  public long next() throws IOException {
    long token = lastToken + 1;
    while (isPending(token - MAX_PENDING)) {
      LockSupport.parkNanos(FULL_SLEEP_NS);
    }
    requireWorking();
    slots.setRelease(index(token), slot(token, PENDING));
    lastToken = token;
    if (failure != null) {
      settle(token, failure); // fail may have missed it
    }
    return token;
  }

  void requireWorking() throws IOException {
    if (failure != null) {
      throw new IOException(
          "the log has already failed: "
              + Objects.toString(failure.getMessage(), failure.toString()),
          failure);
    }
  }

  public long lastToken() {
    return lastToken;
  }

  /** Returns whether the log has neither acknowledged nor failed this record. */
  public boolean isPending(long token) {
    long slot = slots.get(index(token));
    return slot == slot(token, PENDING) || slot == slot(token, CLAIMED);
  }

  /** Returns the highest acknowledged token. Scans backwards from the newest token. */
  public long acknowledgedToken() {
    long token = lastToken;
    while (isPending(token) || failureOf(token) != null) {
      token--;
    }
    return token;
  }

  private IOException failureOf(long token) {
    return slots.get(index(token)) == slot(token, FAILED) ? failure : null;
  }

  /** Reports that a record is durable, and calls its listeners on this thread. */
  public void acknowledge(long token) {
    settle(token, null);
  }

  /** Fails all records in flight, and all later ones. */
  public void fail(IOException why) {
    synchronized (this) {
      failure = failure == null ? why : failure;
    }
    long last = lastToken;
    for (long token = Math.max(1, last - MAX_PENDING + 1); token <= last; token++) {
      settle(token, failure);
    }
  }

  private void settle(long token, IOException cause) {
    if (claim(token)) {
      int index = index(token);
      AckListener listener = listeners[index];
      listeners[index] = null;
      slots.setRelease(index, slot(token, cause == null ? ACKNOWLEDGED : FAILED));
      if (listener != null) {
        call(listener, token, cause);
      }
    }
  }

  /** Returns false if the record is not pending. */
  private boolean claim(long token) {
    while (!slots.compareAndSet(index(token), slot(token, PENDING), slot(token, CLAIMED))) {
      if (!isPending(token)) {
        return false;
      }
      Thread.yield(); // the other thread needs a few instructions, but may have lost its processor
    }
    return true;
  }

  private static void call(AckListener listener, long token, IOException cause) {
    try {
      listener.completed(token, cause);
    } catch (RuntimeException | Error e) { // as AckListener says: the next listener runs as usual
      Thread thread = Thread.currentThread();
      thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
    }
  }

  /** Calls a listener, on the thread that acknowledges the record, or here if that has happened. */
  public void await(long token, AckListener listener) {
    requireKnown(token);
    if (!claim(token)) {
      call(listener, token, failureOf(token));
      return;
    }
    int index = index(token);
    listeners[index] = listeners[index] == null ? listener : both(listeners[index], listener);
    slots.setRelease(index, slot(token, PENDING));
  }

  private static AckListener both(AckListener first, AckListener second) {
    return (token, cause) -> {
      call(first, token, cause);
      call(second, token, cause);
    };
  }

  /** Blocks until the record of a token is durable. */
  public void await(long token) throws IOException, InterruptedException {
    requireKnown(token);
    sleepWhilePending(token);
    IOException cause = failureOf(token);
    if (cause != null) {
      throw cause;
    }
  }

  /** Blocks until the last record is acknowledged or has failed; its waiters learn which. */
  public void drain() throws InterruptedException {
    sleepWhilePending(lastToken);
  }

  private void sleepWhilePending(long token) throws InterruptedException {
    if (isPending(token)) {
      Thread waiter = Thread.currentThread();
      await(token, (_, _) -> LockSupport.unpark(waiter));
    }
    while (isPending(token)) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      LockSupport.park(this);
    }
  }

  private void requireKnown(long token) {
    if (token < 1 || token > lastToken) {
      throw new IllegalArgumentException("token=" + token + " lastToken=" + lastToken);
    }
  }
}
