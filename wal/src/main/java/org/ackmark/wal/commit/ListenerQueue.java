package org.ackmark.wal.commit;

import java.io.IOException;
import java.util.Arrays;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import org.ackmark.wal.AckListener;

/**
 * The listeners for one level, sorted by LSN. They come nearly in that order, so the queue is an
 * array that is filled at its end; a listener for an earlier record moves the later ones.
 * Thread-safe, except that only one thread at a time may call {@link #tell(IOException)}.
 *
 * <p>The queue reads the watermark itself, under its lock. After a cut, LSNs are given out again,
 * and a watermark read before the cut would report success to the listener of a new record.
 */
public final class ListenerQueue {
  private static final int MIN_SLOTS = 1024;
  private static final int BATCH = 256;

  private final LongSupplier reachedLsn;

  // guarded by this; the listeners are in size slots from first on
  private AckListener[] listeners = new AckListener[MIN_SLOTS];
  private long[] lsns = new long[MIN_SLOTS];
  private int first;
  private volatile int size;
  private volatile long lowestLsn; // of a listener, while there is any
  private boolean closed;

  private final AckListener[] batch = new AckListener[BATCH]; // used by the thread in tell
  private final long[] batchLsns = new long[BATCH];

  /** {@code reachedLsn} is the watermark of the queue's level; it must not wait for a lock. */
  public ListenerQueue(LongSupplier reachedLsn) {
    this.reachedLsn = reachedLsn;
  }

  /**
   * Adds a listener for the record that had this LSN in {@code epoch}. Several listeners of one LSN
   * run in the order they were added.
   *
   * @return false when the queue is closed
   * @throws IOException when the record was cut off, so that {@link #removeAbove} may have been
   *     called already
   */
  public synchronized boolean add(long lsn, Epoch epoch, AckListener listener) throws IOException {
    epoch.requireKept(lsn);
    return add(lsn, listener);
  }

  /** For a record that can't be cut off meanwhile. Returns false when the queue is closed. */
  public synchronized boolean add(long lsn, AckListener listener) {
    if (closed) {
      return false;
    }
    if (first + size == listeners.length) {
      makeRoom();
    }
    int end = first + size;
    int slot = size == 0 || lsns[end - 1] <= lsn ? end : slotAbove(lsn);
    for (int i = end; i > slot; i--) {
      listeners[i] = listeners[i - 1];
      lsns[i] = lsns[i - 1];
    }
    listeners[slot] = listener;
    lsns[slot] = lsn;
    if (slot == first) {
      lowestLsn = lsn;
    }
    size = end + 1 - first;
    return true;
  }

  /** Moves the listeners to the start of arrays of twice their number; may throw, unchanged. */
  private void makeRoom() {
    int end = first + Math.max(MIN_SLOTS, Math.multiplyExact(size, 2));
    AckListener[] movedListeners = Arrays.copyOfRange(listeners, first, end);
    lsns = Arrays.copyOfRange(lsns, first, end);
    listeners = movedListeners;
    first = 0;
  }

  /** The slot of the first listener above {@code lsn}, or else the one after the last listener. */
  private int slotAbove(long lsn) {
    int low = first;
    int high = first + size;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (lsns[middle] <= lsn) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  public synchronized void close() {
    closed = true;
  }

  /** Passes whatever the listener throws to the thread's uncaught-exception handler. */
  public static void tell(AckListener listener, long lsn, IOException failure) {
    try {
      listener.completed(lsn, failure);
    } catch (Throwable thrown) { // other languages on the JVM have no checked exceptions
      try {
        Thread current = Thread.currentThread();
        current.getUncaughtExceptionHandler().uncaughtException(current, thrown);
      } catch (Throwable ofHandler) {
        // dropped, as the JVM does: the next listener must run
      }
    }
  }

  public boolean isEmpty() {
    return size == 0;
  }

  int size() {
    return size;
  }

  /** Whether there may be a listener whose record has reached the level. */
  boolean isReached() {
    return size > 0 && lowestLsn <= reachedLsn.getAsLong();
  }

  /** The lowest LSN above the watermark that has a listener; {@link Long#MAX_VALUE} without any. */
  synchronized long lowestAwaited() {
    int slot = slotAbove(reachedLsn.getAsLong());
    return slot < first + size ? lsns[slot] : Long.MAX_VALUE;
  }

  public synchronized void removeAbove(long lsn, ObjLongConsumer<AckListener> removed) {
    removeFrom(slotAbove(lsn), _ -> true, removed);
  }

  public synchronized void removeIf(
      Predicate<AckListener> condition, ObjLongConsumer<AckListener> removed) {
    removeFrom(first, condition, removed);
  }

  /** If a function throws, exactly the listeners that {@code removed} has accepted are gone. */
  private void removeFrom(
      int slot, Predicate<AckListener> condition, ObjLongConsumer<AckListener> removed) {
    int end = first + size;
    try {
      for (int i = slot; i < end; i++) {
        if (condition.test(listeners[i])) {
          removed.accept(listeners[i], lsns[i]);
          listeners[i] = null;
        }
      }
    } finally {
      int kept = slot;
      for (int i = slot; i < end; i++) {
        AckListener listener = listeners[i];
        listeners[i] = null;
        if (listener != null) {
          listeners[kept] = listener;
          lsns[kept++] = lsns[i];
        }
      }
      lowestLsn = kept > first ? lsns[first] : 0;
      size = kept - first;
    }
  }

  /**
   * Calls the listeners whose record has reached the level, lowest LSN first. If the log has ended,
   * also calls all others and passes {@code ended}. A listener that is added again meanwhile is
   * called the next time, because others wait too.
   *
   * @param ended why the log ended; null while it works. Must be read before this call, so that
   *     records that reached the level before the end succeed
   */
  public void tell(IOException ended) {
    long upTo = ended == null ? reachedLsn.getAsLong() : Long.MAX_VALUE;
    int taken;
    while (size > 0 && (taken = take(upTo, ended != null)) > 0) {
      for (int i = 0; i < taken; i++) {
        boolean succeeds = ended == null || batchLsns[i] <= reachedLsn.getAsLong();
        tell(batch[i], batchLsns[i], succeeds ? null : ended);
        batch[i] = null;
      }
    }
  }

  /** Moves listeners to the batch; {@code any} includes those whose level is not reached. */
  private synchronized int take(long upTo, boolean any) {
    long lastLsn = any ? upTo : Math.min(upTo, reachedLsn.getAsLong()); // a cut may have lowered it
    int left = size;
    int taken = 0;
    for (; left > 0 && taken < BATCH && lsns[first] <= lastLsn; left--) {
      batch[taken] = listeners[first];
      batchLsns[taken++] = lsns[first];
      listeners[first++] = null;
    }
    if (left > 0) {
      lowestLsn = lsns[first];
    } else if (listeners.length == MIN_SLOTS) {
      first = 0; // larger arrays are used up, and then replaced
    }
    size = left;
    return taken;
  }
}
