package org.ackmark.wal.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.wal.AcknowledgesByWatermark;
import org.ackmark.wal.Wal;
import org.ackmark.wal.commit.Turnstile;

/**
 * Queues key-value writes that have been appended to the log, and applies them to the visible state
 * once they are acknowledged.
 *
 * <p>No lock is held during an append to the log, because the append may wait for another thread
 * that is also writing to the store. So a write enters the queue first and gets its LSN afterwards.
 * As a result, queue order can differ slightly from LSN order.
 *
 * <p>The first thread that receives an acknowledgement takes a lock, applies every write that is
 * durable, acknowledged together with its own or before it, and publishes one new state. The other
 * threads of a group commit find their write applied, and take no lock; nor do readers. If applying
 * fails, nothing is published, and the next thread starts again.
 */
final class ApplyQueue {
  /** In place of an LSN, until the log has returned. */
  private static final long APPENDING = Long.MAX_VALUE;

  /** In place of an LSN, when the log has thrown. */
  private static final long REFUSED = 0;

  /** The time that a thread gets to note the LSN of its write. */
  private static final long PAUSE_NS = 10_000;

  /** About the time to apply a group of some hundred writes. */
  private static final long SPIN_NS = Runtime.getRuntime().availableProcessors() > 1 ? 500_000 : 0;

  /** A smaller group is applied in less time than it takes to divide the work. */
  private static final int MIN_PREPARED = 12;

  /** The last writer of a group starts its sync, and must not be the one that prepares. */
  private static final int LATER_WRITERS = 3;

  private final Wal log;
  private final boolean byWatermark;
  private final AtomicReference<PendingWrite> entered = new AtomicReference<>(); // newest first
  private final Turnstile appliers = new Turnstile();
  private final PendingWrite head = new PendingWrite(); // before the oldest; guarded by this
  private PendingWrite newest = head; // guarded by this
  private volatile boolean applying; // written under this, like the next field
  private volatile StoreState visible;
  private volatile long lastGroup; // the number of writes that became visible last
  private volatile long stalledLsn = -1; // was visible when a thread last spun in vain
  private StoreState prepared; // the visible state or a later one; guarded by this

  ApplyQueue(Wal log, StoreState recovered) {
    this.log = log;
    this.byWatermark = log instanceof AcknowledgesByWatermark;
    this.visible = recovered;
    this.prepared = recovered;
  }

  /** The state after the last applied record; later calls never return an earlier state. */
  StoreState visible() {
    return visible;
  }

  /** For tests: the last record that was applied, visibly or in advance. */
  synchronized long preparedLsn() {
    return prepared.lsn();
  }

  /** Blocks while the log's buffer is full. If it throws, the write is never applied. */
  void append(PendingWrite write) throws IOException {
    ByteBuffer record = StoreRecord.encode(write.cells);
    do {
      write.next = entered.get();
    } while (!entered.compareAndSet(write.next, write));
    try {
      write.lsn = log.append(record);
    } catch (Throwable e) {
      write.lsn = REFUSED;
      forgetRefused(); // a log that refuses may never acknowledge again
      throw e;
    }
  }

  /**
   * Makes every write up to this one visible; the log has acknowledged it.
   *
   * @return whether the write changed anything: false when a version in it was not newer
   */
  boolean acknowledged(PendingWrite write) {
    long lsn = write.lsn;
    if (applying && !(Thread.currentThread().isVirtual() && visible.lsn() == stalledLsn)) {
      spinWhileApplying(lsn);
    }
    if (visible.lsn() < lsn) {
      try (Turnstile _ = appliers.enter()) {
        applyAcknowledged(lsn, write.groupEndLsn);
      }
    }
    if (!write.applied) {
      throw notOurs(lsn);
    }
    return write.tookEffect;
  }

  /** If the threads of a group blocked on the lock, they would be woken one after another. */
  private void spinWhileApplying(long lsn) {
    long startNs = System.nanoTime();
    while (applying && visible.lsn() < lsn) {
      if (System.nanoTime() - startNs >= SPIN_NS) {
        stalledLsn = visible.lsn(); // the applier may need the carriers on which others would spin
        return;
      } else if (Thread.currentThread().isVirtual()) {
        Thread.onSpinWait();
      } else {
        Thread.yield(); // this thread may have displaced the one that applies
      }
    }
  }

  // The written LSN does not count: a failure of the log revokes it, and those writes would fail.
  private synchronized void applyAcknowledged(long ownLsn, long groupEndLsn) {
    if (visible.lsn() >= ownLsn) {
      return;
    }
    applying = true;
    try {
      long lastLsn = byWatermark ? Math.max(groupEndLsn, log.durableLsn()) : 0;
      publish(sort(ownLsn, Math.max(ownLsn, lastLsn)));
    } catch (OutOfMemoryError e) { // a group needs both its old and its new entries at once
      prepared = visible;
      while (visible.lsn() < ownLsn) {
        publish(sort(visible.lsn() + 1, visible.lsn() + 1));
      }
    } finally {
      applying = false;
    }
  }

  private void publish(long lastLsn) {
    long count = lastLsn - visible.lsn();
    visible = applied(prepared.lsn() <= lastLsn ? prepared : visible, lastLsn);
    prepared = prepared.lsn() <= lastLsn ? visible : prepared;
    lastGroup = count;
    for (long i = 0; i < count; i++) {
      unlinkAfter(head);
    }
  }

  /**
   * Lets one of the last writers of a large group apply the group in advance, which no reader sees.
   * That overlaps the group's sync, during which the processors would be idle. Call it between the
   * append and the wait for its acknowledgement.
   */
  void prepare(PendingWrite write) {
    long group = byWatermark ? lastGroup : 0;
    if (group >= MIN_PREPARED && write.lsn - visible.lsn() == group - LATER_WRITERS && !applying) {
      prepareUpTo(write.lsn);
    }
  }

  private synchronized void prepareUpTo(long ownLsn) {
    applying = true;
    try {
      long lastLsn = sort(0, ownLsn);
      prepared = lastLsn > prepared.lsn() ? applied(prepared, lastLsn) : prepared;
    } catch (OutOfMemoryError e) { // the group is applied when it is acknowledged, with less memory
      prepared = visible;
    } finally {
      applying = false;
    }
  }

  /**
   * Puts the writes at the front of the queue in LSN order, and returns the LSN of the last one.
   * Waits for those up to {@code neededLsn}, and takes later ones only if they are at hand.
   */
  private long sort(long neededLsn, long lastLsn) {
    takeEntered();
    long lsn = visible.lsn();
    for (PendingWrite last = head; lsn < lastLsn; last = last.next, lsn++) {
      if (lsn < neededLsn) {
        await(lsn + 1, last);
      } else if (!bring(lsn + 1, last)) {
        break;
      }
    }
    return lsn;
  }

  /** Returns the state after the writes up to {@code lastLsn}, which must be sorted. */
  private StoreState applied(StoreState state, long lastLsn) {
    PendingWrite write = head.next;
    for (long lsn = visible.lsn(); lsn < state.lsn(); lsn++) {
      write = write.next;
    }
    TableEditor editor = new TableEditor(state.table());
    long logBytes = state.logBytes();
    long count = lastLsn - state.lsn();
    for (long i = 0; i < count; i++, write = write.next) {
      if (i % Prefetcher.KEYS == 0 && editor.prefetches(count - i)) {
        PendingWrite next = write;
        for (long k = i; k < count && editor.expect(next.cells[0]); k++) {
          next = next.next;
        }
        editor.prefetch();
      }
      write.tookEffect = editor.apply(write.cells);
      write.applied = true;
      logBytes += write.recordBytes;
    }
    return new StoreState(lastLsn, logBytes, editor.table());
  }

  /** The log has given out this LSN, but the thread that got it may not have noted it yet. */
  private void await(long lsn, PendingWrite last) {
    boolean interrupted = false;
    try {
      while (!bring(lsn, last)) {
        if (!isAnyAppending(last) && !bring(lsn, last)) {
          throw notOurs(lsn);
        }
        interrupted |= Thread.interrupted(); // otherwise it would not pause
        LockSupport.parkNanos(PAUSE_NS);
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static boolean isAnyAppending(PendingWrite last) {
    for (PendingWrite write = last.next; write != null; write = write.next) {
      if (write.lsn == APPENDING) {
        return true;
      }
    }
    return false;
  }

  /**
   * Moves the write with this LSN directly behind {@code last}, and unlinks those with lower LSNs
   * on the way. Returns false if there is no such write.
   */
  private boolean bring(long lsn, PendingWrite last) {
    for (PendingWrite before = last; before.next != null; ) {
      PendingWrite write = before.next;
      long its = write.lsn;
      if (its < lsn) {
        unlinkAfter(before);
      } else if (its > lsn) {
        before = write;
      } else {
        if (before != last) {
          newest = write == newest ? before : newest;
          before.next = write.next;
          write.next = last.next;
          last.next = write;
        }
        return true;
      }
    }
    return false;
  }

  /** Moves the writes that have entered to the end of the queue. Allocates nothing. */
  private void takeEntered() {
    PendingWrite taken = entered.getAndSet(null);
    PendingWrite end = newest;
    newest = taken == null ? end : taken;
    while (taken != null) {
      PendingWrite older = taken.next;
      taken.next = end.next;
      end.next = taken;
      taken = older;
    }
  }

  private synchronized void forgetRefused() {
    takeEntered();
    for (PendingWrite before = head; before.next != null; ) {
      if (before.next.lsn == REFUSED) {
        unlinkAfter(before);
      } else {
        before = before.next;
      }
    }
  }

  /** The writer may keep its write for long, so the write lets go of all else. */
  private void unlinkAfter(PendingWrite before) {
    PendingWrite write = before.next;
    newest = write == newest ? before : newest;
    before.next = write.next;
    write.next = null;
    write.cells = null;
  }

  private static IllegalStateException notOurs(long lsn) {
    return new IllegalStateException(
        "lsn=" + lsn + ": another writer has appended to this log or truncated it");
  }

  /** Once a write has entered, the queue's lock guards all but its LSNs. */
  static final class PendingWrite {
    private final int recordBytes;
    private byte[][] cells;
    private PendingWrite next;
    private volatile long lsn = APPENDING;
    private long groupEndLsn; // used only by the thread that acknowledges the write

    // set before a state with this write is visible
    private boolean applied;
    private boolean tookEffect;

    private PendingWrite() {
      this.recordBytes = 0;
    }

    PendingWrite(Batch batch) {
      this.recordBytes = batch.encodedBytes();
      this.cells = StoreRecord.cells(batch);
    }

    long lsn() {
      return lsn;
    }

    /** Notes that the writes up to {@code lastLsn} are certain to be acknowledged with this one. */
    void beginsGroup(long lastLsn) {
      groupEndLsn = lastLsn;
    }
  }
}
