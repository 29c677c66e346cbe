package org.ackmark.wal.commit;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import org.ackmark.wal.AckListener;

/**
 * The pending acknowledgement listeners for one durability level, ordered by LSN. Listeners are
 * stored in pages of 64 LSNs, so consecutive LSNs are cheap and large gaps use no memory.
 * Thread-safe, except that only one thread at a time may call {@link #tell(IOException)}.
 *
 * <p>The queue reads the highest acknowledged LSN under its own lock, instead of receiving it from
 * the caller. LSNs are reused after a truncation, so a value read before the truncation could
 * wrongly acknowledge a new record.
 */
public final class ListenerQueue {
  private static final int PAGE_SLOTS = Long.SIZE;

  private static final class Page {
    private final long firstLsn;
    private final AckListener[] slots = new AckListener[PAGE_SLOTS];
    private long occupied; // a bit for each slot

    Page(long firstLsn) {
      this.firstLsn = firstLsn;
    }
  }

  /** The listeners of one LSN, in the order added; guarded by the queue until taken out. */
  private static final class Several implements AckListener {
    private final List<AckListener> listeners = new ArrayList<>();

    Several(AckListener first, AckListener second) {
      listeners.add(first);
      listeners.add(second);
    }

    @Override
    public void completed(long lsn, IOException failure) {
      for (int i = 0; i < listeners.size(); i++) { // allocates nothing, so it can't fail halfway
        tell(listeners.get(i), lsn, failure);
      }
    }
  }

  private final LongSupplier reachedLsn;
  private final Turnstile adding = new Turnstile();

  // guarded by this
  private final TreeMap<Long, Page> pages = new TreeMap<>(); // by their first LSN; some are empty
  private Page latest; // of the last listener that was added; null if that page is gone
  private volatile int size; // slots with a listener
  private volatile long lowestLsn; // no listener has a lower LSN
  private boolean closed;

  private final AckListener[] batch = new AckListener[PAGE_SLOTS]; // used by the thread in tell
  private final long[] batchLsns = new long[PAGE_SLOTS];

  /** {@code reachedLsn} is the watermark of the queue's level; it must not wait for a lock. */
  public ListenerQueue(LongSupplier reachedLsn) {
    this.reachedLsn = reachedLsn;
  }

  /**
   * Adds a listener for the record that had this LSN in {@code epoch}. Several listeners of one LSN
   * run in the order they were added.
   *
   * @return false when the queue is closed
   * @throws IOException when the record was truncated, so that {@link #removeAbove} may have been
   *     called already
   */
  public boolean add(long lsn, Epoch epoch, AckListener listener) throws IOException {
    try (Turnstile _ = adding.enter()) {
      synchronized (this) {
        epoch.requireKept(lsn);
        return add(lsn, listener);
      }
    }
  }

  /**
   * Adds a listener for a record that can't be truncated concurrently. Returns false if the queue
   * is closed.
   */
  public synchronized boolean add(long lsn, AckListener listener) {
    if (closed) {
      return false;
    }
    long firstLsn = lsn & -PAGE_SLOTS;
    if (latest == null || latest.firstLsn != firstLsn) {
      latest = pages.computeIfAbsent(firstLsn, Page::new);
    }
    int slot = (int) (lsn - firstLsn);
    switch (latest.slots[slot]) {
      case null -> {
        latest.slots[slot] = listener;
        latest.occupied |= 1L << slot;
        if (size == 0 || lsn < lowestLsn) {
          lowestLsn = lsn;
        }
        size++;
      }
      case Several several -> several.listeners.add(listener);
      case AckListener other -> latest.slots[slot] = new Several(other, listener);
    }
    return true;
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
    long fromLsn = reachedLsn.getAsLong() + 1;
    if (size > 0) {
      for (Page page : pagesFrom(fromLsn)) {
        long awaited = slotsFrom(page, fromLsn);
        if (awaited != 0) {
          return page.firstLsn + Long.numberOfTrailingZeros(awaited);
        }
      }
    }
    return Long.MAX_VALUE;
  }

  /**
   * The number of records that have reached the level, and whose listeners are yet to be called.
   */
  synchronized int countReached() {
    int count = size;
    long fromLsn = reachedLsn.getAsLong() + 1;
    for (Page page : pagesFrom(fromLsn)) {
      count -= Long.bitCount(slotsFrom(page, fromLsn));
    }
    return count;
  }

  private Collection<Page> pagesFrom(long lsn) {
    return pages.tailMap(lsn & -PAGE_SLOTS).values();
  }

  /** The occupied slots from {@code lsn} on, which must not lie above the page. */
  private static long slotsFrom(Page page, long lsn) {
    return lsn <= page.firstLsn ? page.occupied : page.occupied & -1L << (lsn - page.firstLsn);
  }

  public void removeAbove(long lsn, ObjLongConsumer<AckListener> removed) {
    removeFrom(lsn + 1, _ -> true, removed);
  }

  public void removeIf(Predicate<AckListener> condition, ObjLongConsumer<AckListener> removed) {
    removeFrom(0, condition, removed);
  }

  /** If a function throws, exactly the listeners that {@code removed} has accepted are gone. */
  private synchronized void removeFrom(
      long lsn, Predicate<AckListener> condition, ObjLongConsumer<AckListener> removed) {
    for (Page page : pagesFrom(lsn)) {
      for (long left = slotsFrom(page, lsn); left != 0; left &= left - 1) {
        int slot = Long.numberOfTrailingZeros(left);
        if (removesAll(page.slots[slot], page.firstLsn + slot, condition, removed)) {
          page.slots[slot] = null;
          page.occupied &= ~(1L << slot);
          size--;
        }
      }
    }
    latest = null;
    pagesFrom(lsn).removeIf(page -> page.occupied == 0);
  }

  private static boolean removesAll(
      AckListener present,
      long lsn,
      Predicate<AckListener> condition,
      ObjLongConsumer<AckListener> removed) {
    if (present instanceof Several several) {
      for (Iterator<AckListener> each = several.listeners.iterator(); each.hasNext(); ) {
        if (removesAll(each.next(), lsn, condition, removed)) {
          each.remove();
        }
      }
      return several.listeners.isEmpty();
    }
    boolean removes = condition.test(present);
    if (removes) {
      removed.accept(present, lsn);
    }
    return removes;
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
      try {
        if (ended == null && batch[0] instanceof GroupListener first) {
          first.beginsGroup(batchLsns[taken - 1]);
        }
      } catch (OutOfMemoryError | StackOverflowError e) {
        // The first check loads the interface. These listeners have left the queue, so they must
        // be called now, and each then does its own work.
      }
      for (int i = 0; i < taken; i++) {
        boolean succeeds = ended == null || batchLsns[i] <= reachedLsn.getAsLong();
        tell(batch[i], batchLsns[i], succeeds ? null : ended);
        batch[i] = null;
      }
    }
  }

  /** Moves listeners of one page to the batch; {@code any} includes those not at their level. */
  private synchronized int take(long upTo, boolean any) {
    long lastLsn = any ? upTo : Math.min(upTo, reachedLsn.getAsLong()); // a cut may have lowered it
    if (size == 0) {
      return 0;
    }
    Page page = firstOccupied();
    int taken = 0;
    long lsn = page.firstLsn + Long.numberOfTrailingZeros(page.occupied);
    for (; page.occupied != 0 && lsn <= lastLsn; lsn++) { // no call here can overflow the stack
      int slot = (int) (lsn - page.firstLsn);
      if (page.slots[slot] != null) {
        batch[taken] = page.slots[slot];
        batchLsns[taken++] = lsn;
        page.slots[slot] = null;
        page.occupied &= ~(1L << slot);
      }
    }
    lowestLsn = lsn;
    size -= taken;
    return taken;
  }

  /** Drops the empty pages before it. The last page stays when it is empty, for the next LSNs. */
  private Page firstOccupied() {
    Page page = pages.firstEntry().getValue();
    for (; page.occupied == 0; page = pages.firstEntry().getValue()) {
      latest = latest == page ? null : latest;
      pages.pollFirstEntry();
    }
    return page;
  }
}
