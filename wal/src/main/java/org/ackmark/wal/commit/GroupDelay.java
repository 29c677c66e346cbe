package org.ackmark.wal.commit;

import java.util.concurrent.locks.LockSupport;
import org.ackmark.wal.Level;
import org.ackmark.wal.WalOptions;

/**
 * Delays a group commit to collect more commits, if enough commits are already waiting. Like {@code
 * commit_delay} and {@code commit_siblings} in PostgreSQL, but the delay is a maximum: it counts
 * from the oldest waiting commit, and ends when the group is full. It is fixed, or chosen by {@link
 * DelayTrials}.
 *
 * <p>Only the thread that leads the next group may call {@link #passAbove} and {@link #begun}.
 */
final class GroupDelay {
  private static final long NONE = Long.MIN_VALUE;

  private final Progress progress;
  private final AppendRing ring;
  private final long fixedNs;
  private final DelayTrials trials; // null if the delay is fixed
  private final int siblings;
  private final int capBytes;

  // A race can only make this earlier than the truth, or NONE, and so a delay shorter.
  private volatile long oldestNs = NONE;
  private volatile boolean ended;
  private volatile Thread sleeper;
  private volatile long lastEndNs; // of a sync; only for the trials, like the next field
  private long lastBeginNs;

  GroupDelay(LogCore core) {
    this.progress = core.progress();
    this.ring = core.ring();
    this.fixedNs = core.options().groupDelayNs();
    this.trials = fixedNs == WalOptions.AUTO_DELAY ? new DelayTrials() : null;
    this.siblings = core.options().groupSiblings();
    this.capBytes = core.options().groupCapBytes();
  }

  private boolean isSet() {
    return fixedNs != 0;
  }

  /** The present delay; 0 for none. */
  long delayNs() {
    return trials == null ? fixedNs : trials.delayNs();
  }

  /** Must be called for each commit that begins to wait. */
  void commitArrived() {
    if (isSet()) {
      if (oldestNs == NONE) {
        oldestNs = System.nanoTime();
      }
      if (sleeper != null && isFull()) {
        wake();
      }
    }
  }

  /** Ends the present or the next delay, for a thread that can't go on before the group does. */
  void end() {
    if (isSet()) {
      ended = true;
      wake();
    }
  }

  private void wake() {
    Thread thread = sleeper;
    if (thread != null) {
      LockSupport.unpark(thread);
    }
  }

  /** Blocks for the rest of the delay of the commits above {@code lsn}. */
  void passAbove(long lsn) {
    long sinceNs = oldestNs;
    long delayNs = delayNs();
    if (sinceNs == NONE || delayNs == 0 || waitingAbove(lsn) < siblings) {
      return;
    }
    sleeper = Thread.currentThread();
    try {
      for (long leftNs; (leftNs = delayNs - (System.nanoTime() - sinceNs)) > 0 && mayWait(); ) {
        LockSupport.parkNanos(this, leftNs);
      }
    } finally {
      sleeper = null;
    }
  }

  private boolean mayWait() {
    return !ended && !isFull() && progress.isWorking() && !Thread.currentThread().isInterrupted();
  }

  /**
   * Notes that a group is about to be written. Commits that do not fit into it keep their age.
   *
   * @return what {@link #synced} needs; null unless the log chooses its delay
   */
  Begun begun() {
    if (!isSet()) {
      return null;
    }
    long sinceNs = oldestNs;
    ended = false;
    if (!isFull()) {
      oldestNs = NONE;
    }
    if (trials == null) {
      return null;
    }
    // A stall of the last sync may have stopped the writers too, and then no commit came meanwhile.
    long nowNs = System.nanoTime();
    long fromNs = sinceNs == NONE ? nowNs : sinceNs;
    boolean busy = lastBeginNs != 0 && fromNs - lastEndNs < lastEndNs - lastBeginNs;
    Begun group = new Begun(busy ? lastBeginNs : fromNs, nowNs);
    lastBeginNs = nowNs;
    return group;
  }

  /** A group that took the commits from {@code fromNs} on, and began at {@code atNs}. */
  record Begun(long fromNs, long atNs) {}

  /** Notes that a group is durable. */
  void synced(Begun group) {
    if (isSet() && progress.appendedLsn() <= progress.durableLsn()) {
      oldestNs = NONE; // a commit may have come after its record was taken
    }
    if (group != null) {
      long nowNs = System.nanoTime();
      lastEndNs = nowNs;
      trials.synced(group.fromNs, group.atNs, nowNs);
    }
  }

  private boolean isFull() {
    return ring.pendingBytes() + ring.oversizedBytes() >= capBytes;
  }

  /** Approximate; there can be fewer commits than appended records. */
  private long waitingAbove(long lsn) {
    long commits =
        progress.completions().awaited(Level.SYNCED) + (long) progress.waiters().count(siblings);
    return Math.min(commits, progress.appendedLsn() - lsn);
  }
}
