package org.ackmark.wal.commit;

import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.wal.thread.Futex;

/**
 * The list of threads that are blocked until a log record reaches a durability level. Waking many
 * platform threads individually takes longer than a sync. The threads of a large commit group are
 * therefore woken together with a single system call. A commit policy enables this optimisation by
 * calling {@link #nextGroup}.
 *
 * <p>A thread stays in the list until it has been woken, and no thread relies on another waiter to
 * wake it. If {@link #wake} fails partway, calling it again therefore wakes the remaining threads.
 * Thread-safe.
 */
public final class Waiters {
  /**
   * After a group of this many threads the next ones sleep on a {@link Futex}. For fewer it was no
   * faster (measured on two CPUs).
   */
  private static final int LARGE_GROUP = 8;

  /** The longest time after which a thread that sleeps on a futex notices an interrupt. */
  private static final long INTERRUPT_NS = 50_000_000;

  /** One wait of one thread. */
  private static final class Waiter {
    private final Thread thread = Thread.currentThread();
    private final long lsn;
    private final Epoch epoch; // in which the record was appended
    private final Futex futex; // where the thread sleeps; null: it is parked
    private Waiter below; // the one that came before
    private volatile boolean released; // by a thread that wakes it next
    private volatile boolean left;

    Waiter(long lsn, Epoch epoch, Futex futex) {
      this.lsn = lsn;
      this.epoch = epoch;
      this.futex = futex;
    }

    private boolean isOver(Settled condition) {
      return released || condition.settled(lsn) || epoch.hasLost(lsn);
    }

    private boolean waits() {
      return !released && !left;
    }

    private int wakeUps() {
      return futex == null ? 0 : futex.wakeUps();
    }

    private void sleep(int wakeUps, Waiters blocker) {
      if (futex == null) {
        LockSupport.park(blocker);
      } else {
        futex.sleep(wakeUps);
      }
    }
  }

  private final AtomicReference<Waiter> newest = new AtomicReference<>();
  private final Object waking = new Object(); // held to wake and unlink, not to enter the list
  private final Turnstile wakers = new Turnstile();
  private final long longestSleepNs;
  private volatile Futex futex; // for threads that come now; null: they park
  private volatile boolean lastWasLarge; // the last group

  // used only by nextGroup
  private final Futex[] futexes = new Futex[2];
  private int group;

  public Waiters() {
    this(INTERRUPT_NS);
  }

  Waiters(long longestSleepNs) {
    this.longestSleepNs = longestSleepNs;
  }

  /** The condition that ends a wait: the LSN is durable, or never will be. */
  @FunctionalInterface
  public interface Settled {
    /** Whether no thread needs to wait for this LSN any more. */
    boolean settled(long lsn);
  }

  /** Whether no thread waits. */
  public boolean isEmpty() {
    return count(1) == 0;
  }

  /** The number of waiting threads, at most {@code max}. */
  int count(int max) {
    int count = 0;
    for (Waiter next = newest.get(); next != null && count < max; next = next.below) {
      count += next.waits() ? 1 : 0;
    }
    return count;
  }

  /** The number of threads that wait for {@code lsn} or an earlier record. */
  int countUpTo(long lsn) {
    int count = 0;
    for (Waiter next = newest.get(); next != null; next = next.below) {
      count += next.lsn <= lsn && next.waits() ? 1 : 0;
    }
    return count;
  }

  /**
   * Must be called by one thread at a time, when a group is complete and its sync has not begun.
   * Threads that come later sleep apart, so that the end of this sync does not wake them.
   */
  void nextGroup() {
    if (!lastWasLarge) {
      futex = null;
      return;
    }
    group ^= 1;
    if (futexes[group] == null) {
      futexes[group] = new Futex(longestSleepNs);
    }
    futex = futexes[group];
  }

  /**
   * Sleeps until {@code condition} holds for {@code lsn}, or its record of {@code epoch} is
   * truncated. Runs {@code enlisted} once this thread can be woken.
   */
  void await(long lsn, Epoch epoch, Settled condition, Runnable enlisted)
      throws InterruptedException {
    Waiter mine = enlist(lsn, epoch, Thread.currentThread().isVirtual() ? null : futex);
    try {
      enlisted.run();
      int wakeUps = mine.wakeUps(); // before the condition is checked
      while (!mine.isOver(condition)) {
        leaveIfInterrupted(mine);
        mine.sleep(wakeUps, this);
        wakeUps = mine.wakeUps();
      }
    } finally {
      mine.left = true;
    }
  }

  /**
   * Parks until {@code condition} holds for {@code lsn}, or its record is truncated, at most until
   * {@code deadlineNs} of {@link System#nanoTime}.
   *
   * @param epoch the epoch in which the record was appended
   * @return whether the condition holds for that record
   * @throws InterruptedException when interrupted while waiting
   */
  public boolean await(long lsn, Epoch epoch, Settled condition, long deadlineNs)
      throws InterruptedException {
    Waiter mine = enlist(lsn, epoch, null);
    try {
      while (!mine.isOver(condition)) {
        long leftNs = deadlineNs - System.nanoTime();
        if (leftNs <= 0) {
          giveUp(mine);
          break;
        }
        leaveIfInterrupted(mine);
        LockSupport.parkNanos(this, leftNs);
      }
    } finally {
      mine.left = true;
    }
    return condition.settled(lsn) && !epoch.hasLost(lsn); // in this order: a cut gives LSNs again
  }

  private Waiter enlist(long lsn, Epoch epoch, Futex sleepsOn) {
    Waiter mine = new Waiter(lsn, epoch, sleepsOn);
    do {
      mine.below = newest.get();
    } while (!newest.compareAndSet(mine.below, mine));
    return mine;
  }

  private void leaveIfInterrupted(Waiter mine) throws InterruptedException {
    if (Thread.interrupted()) {
      giveUp(mine);
      throw new InterruptedException();
    }
  }

  /** Leaves the list at once: while the device stands still, no other thread shortens it. */
  private void giveUp(Waiter mine) {
    mine.left = true;
    wake(_ -> false);
  }

  /** Wakes every thread whose wait is over; {@code condition} must already hold for it. */
  public void wake(Settled condition) {
    if (newest.get() == null) {
      return;
    }
    try (Turnstile _ = wakers.enter()) {
      synchronized (waking) {
        int woken = release(condition);
        if (woken > 0) {
          lastWasLarge = woken >= LARGE_GROUP && Futex.isSupported();
        }
        unlinkEnded();
      }
    }
  }

  private int release(Settled condition) {
    int woken = 0;
    Futex due = null;
    for (Waiter next = newest.get(); next != null; next = next.below) {
      if (next.left || !next.isOver(condition)) {
        continue;
      }
      woken++;
      next.released = true;
      if (next.futex == null) {
        LockSupport.unpark(next.thread);
      } else if (next.futex != due) {
        wakeAll(due);
        due = next.futex;
      }
    }
    wakeAll(due);
    return woken;
  }

  private static void wakeAll(Futex sleepers) {
    if (sleepers != null) {
      sleepers.wakeAll();
    }
  }

  // Other threads change only which waiter is the newest.
  private void unlinkEnded() {
    Waiter kept;
    while ((kept = newest.get()) != null && !kept.waits()) {
      newest.compareAndSet(kept, kept.below);
    }
    for (; kept != null; kept = kept.below) {
      while (kept.below != null && !kept.below.waits()) {
        kept.below = kept.below.below;
      }
    }
  }
}
