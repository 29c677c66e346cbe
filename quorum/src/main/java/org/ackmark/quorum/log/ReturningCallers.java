package org.ackmark.quorum.log;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.quorum.net.Timer;
import org.ackmark.wal.Level;

/**
 * Lets virtual threads that were acknowledged together share the messages and syncs of their next
 * records. The first to return waits for the others, and then requests the records of all. A caller
 * that comes while no others are returning requests its own record at once. Thread-safe.
 */
final class ReturningCallers {
  /**
   * After this time the timer requests the records. The first caller may get no carrier, because
   * others keep them busy, or are pinned to them while they wait for it.
   */
  private static final long MAX_GATHER_NS = 3_000_000;

  /**
   * A carrier serves one of the scheduler's queues until that is empty. If the timer went on
   * requesting records, the callers that it acknowledges would keep their queue filled, and a
   * caller that has yielded would starve in another. So the time is four times as long for each
   * such caller, up to this many.
   */
  private static final int MAX_LEFT_BEHIND = 3;

  /** The first caller gives way so often to those that have yet to run. */
  private static final int MAX_YIELDS = 16;

  /** How long it may wait for an earlier group, so that the two become one. */
  private static final long MAX_MERGE_NS = 1_000_000;

  private static final long NOBODY = -1;

  private final Leader leader;
  private final Level level;
  private final Timer timer;
  private final AtomicInteger blocked =
      new AtomicInteger(); // with those woken that have yet to run
  private final AtomicInteger gatherers = new AtomicInteger(); // with those that were left behind
  private final AtomicLong gatheredLsn = new AtomicLong(NOBODY); // NOBODY unless a caller gathers

  ReturningCallers(Leader leader, Level level, Timer timer) {
    this.timer = timer;
    this.leader = leader;
    this.level = level;
  }

  /**
   * Begins a wait, which {@link #leave} must end. May yield, and block for a millisecond.
   *
   * @return whether the record is requested with others; otherwise the caller must request it
   */
  boolean enter(long lsn) {
    blocked.incrementAndGet();
    if (join(lsn)) {
      return true;
    }
    if (!areReturning() || !gatheredLsn.compareAndSet(NOBODY, lsn)) {
      return false;
    }
    long limitNs = MAX_GATHER_NS << (2 * Math.min(gatherers.getAndIncrement(), MAX_LEFT_BEHIND));
    try {
      Timer.Pending late = timer.schedule(limitNs, this::request);
      gather(System.nanoTime() + limitNs);
      late.cancel();
    } finally {
      gatherers.decrementAndGet();
      request();
    }
    return true;
  }

  private void request() {
    long lsn = gatheredLsn.getAndSet(NOBODY);
    if (lsn != NOBODY) {
      leader.pursue(Math.min(lsn, leader.appendedLsn()), level); // the log may have been truncated
    }
  }

  void leave() {
    blocked.decrementAndGet();
  }

  private boolean join(long lsn) {
    long last;
    do {
      last = gatheredLsn.get();
    } while (last != NOBODY && last < lsn && !gatheredLsn.compareAndSet(last, lsn));
    return last != NOBODY;
  }

  /** Each caller that still waits has an unacknowledged record. */
  private boolean areReturning() {
    return blocked.get() > leader.appendedLsn() - leader.lsnAt(level);
  }

  /** After the deadline another caller may be gathering, for which this one must not wait. */
  private void gather(long deadlineNs) {
    giveWay(deadlineNs);
    long earlierLsn = leader.leadership().wanted.lsnAt(level);
    if (earlierLsn > leader.lsnAt(level) && gathers(deadlineNs)) {
      leader.awaitQuietly(earlierLsn, level, System.nanoTime() + MAX_MERGE_NS);
      giveWay(deadlineNs);
    }
  }

  private boolean gathers(long deadlineNs) {
    return gatheredLsn.get() != NOBODY && deadlineNs - System.nanoTime() > 0;
  }

  private void giveWay(long deadlineNs) {
    for (int i = 0; i < MAX_YIELDS && gathers(deadlineNs) && areReturning(); i++) {
      Thread.yield();
    }
  }
}
