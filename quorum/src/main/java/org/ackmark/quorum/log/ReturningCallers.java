package org.ackmark.quorum.log;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.wal.Level;

/**
 * Lets virtual threads that were acknowledged together share the messages and syncs of their next
 * records. The first to return waits for the others, and then requests the records of all. A caller
 * that comes while no others are returning requests its own record at once. Thread-safe.
 */
final class ReturningCallers {
  /**
   * After this time a caller requests its record itself. It may be pinned to the only carrier on
   * which the first caller could go on.
   */
  static final long PATIENCE_NS = 20_000_000;

  /** The first caller gives way so often to those that have yet to run. */
  private static final int MAX_YIELDS = 16;

  /** How long it may wait for an earlier group, so that the two become one. */
  private static final long MAX_MERGE_NS = 1_000_000;

  private static final long NOBODY = -1;

  private final Leader leader;
  private final Level level;
  private final AtomicInteger blocked =
      new AtomicInteger(); // with those woken that have yet to run
  private final AtomicLong gatheredLsn = new AtomicLong(NOBODY); // NOBODY unless a caller gathers

  ReturningCallers(Leader leader, Level level) {
    this.leader = leader;
    this.level = level;
  }

  /**
   * Begins a wait, which {@link #leave} must end. May block for a millisecond.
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
    try {
      gather();
    } finally { // the log may have been truncated meanwhile
      leader.pursue(Math.min(gatheredLsn.getAndSet(NOBODY), leader.appendedLsn()), level);
    }
    return true;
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

  private void gather() {
    giveWay();
    long earlierLsn = leader.leadership().wanted.lsnAt(level);
    if (earlierLsn > leader.lsnAt(level)) {
      leader.awaitQuietly(earlierLsn, level, System.nanoTime() + MAX_MERGE_NS);
      giveWay();
    }
  }

  private void giveWay() {
    for (int i = 0; i < MAX_YIELDS && areReturning(); i++) {
      Thread.yield();
    }
  }
}
