package org.ackmark.wal.commit;

import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant.Policy;
import org.ackmark.wal.WalOptions;

/**
 * Decides how long a group's sync is held back to collect more commits, like {@code commit_delay}
 * and {@code commit_siblings} in PostgreSQL. {@link WalOptions} states the contract. The delay is
 * fixed, or chosen by {@link DelayTrials}.
 *
 * <p>Every thread that could lead a group must first ask {@link #holds}. Only a committer thread
 * may wait for the delay to pass, because callers, listeners and network threads have other work.
 * Thread-safe.
 */
final class GroupDelay {
  /**
   * How long the writers of the last group count as siblings. Otherwise the first of them to commit
   * again would find itself alone, and sync at once.
   */
  private static final long RETURN_NS = 10_000_000;

  private final Progress progress;
  private final Turnstile arrivals = new Turnstile();
  private final AppendRing ring;
  private final boolean pipelined;
  private final long fixedNs;
  private final DelayTrials trials; // null if the delay is fixed
  private final int siblings;
  private final int capBytes;
  private volatile Thread sleeper;

  // guarded by this
  private long dueLsn; // records up to here are no longer held back
  private long newestLsn; // of the commits so far
  private long oldestNs; // arrival of the oldest commit that no group has taken
  private final WaitingCommits waiting = new WaitingCommits();
  private boolean hadSiblings; // at some time since the last sync ended
  private boolean lastHadSiblings; // the same for the time before
  private long lastBeginNs;
  private long lastEndNs;

  GroupDelay(WalOptions options, AppendRing ring, Progress progress) {
    this.progress = progress;
    this.ring = ring;
    this.pipelined = options.variant().policy() == Policy.PIPELINED_GROUP;
    boolean groups = pipelined || options.variant().policy() == Policy.GROUP;
    this.fixedNs = groups ? options.groupDelayNs() : 0;
    this.trials = fixedNs == WalOptions.AUTO_DELAY ? new DelayTrials() : null;
    this.siblings = options.groupSiblings();
    this.capBytes = options.groupCapBytes();
  }

  boolean isSet() {
    return fixedNs != 0;
  }

  /** The present delay; 0 for none. */
  private long delayNs() {
    return trials == null ? fixedNs : trials.delayNs();
  }

  /**
   * Notes commits that are about to wait for a record, before the policy can see them. Several are
   * taken to be those of the last records.
   */
  void commitsArrived(long lsn, Level level, int commits) {
    if (!isSet() || level != Level.SYNCED) {
      return;
    }
    boolean first;
    try (Turnstile _ = arrivals.enter()) {
      synchronized (this) {
        long durableLsn = progress.durableLsn();
        first = waiting.countAbove(durableLsn) == 0;
        for (long each = Math.max(lsn - commits, durableLsn) + 1; each <= lsn; each++) {
          waiting.add(each);
        }
        noteSiblings();
        awaited(lsn);
      }
    }
    if (sleeper != null && (first || isFull())) { // a group without commits is always held
      wake();
    }
  }

  /** Counts only commits that wait together, so that no writer counts twice. */
  private void noteSiblings() {
    hadSiblings |= waiting.countAbove(progress.durableLsn()) >= siblings;
  }

  private void awaited(long lsn) {
    if (!isCollecting()) {
      oldestNs = System.nanoTime();
    }
    newestLsn = Math.max(newestLsn, lsn);
  }

  /** Whether a commit waits for a group that has not begun. */
  private boolean isCollecting() {
    return newestLsn > Math.max(dueLsn, takenLsn());
  }

  /** The last record that needs no further group. */
  private long takenLsn() {
    return pipelined ? ring.nextLsn() - 1 : progress.durableLsn();
  }

  /** Ends the delay of the records appended so far, for a thread that can't go on without them. */
  void end() {
    if (isSet()) {
      synchronized (this) {
        dueLsn = progress.appendedLsn();
      }
      wake();
    }
  }

  /** Must be called after a truncation, because LSNs are used again. */
  synchronized void truncated() {
    dueLsn = 0;
    newestLsn = 0;
    waiting.removeUpTo(Long.MAX_VALUE);
  }

  /** Makes the thread in {@link #pass} check its conditions again. */
  void wake() {
    Thread thread = sleeper;
    if (thread != null) {
      LockSupport.unpark(thread);
    }
  }

  /** Whether the next group must not begin yet. */
  boolean holds() {
    return isSet() && leftNs() > 0;
  }

  /** Blocks a committer thread until the next group may begin, or {@code hasWork} is true. */
  void pass(BooleanSupplier hasWork) {
    sleeper = Thread.currentThread();
    try {
      for (long leftNs; (leftNs = leftNs()) > 0 && !hasWork.getAsBoolean(); ) {
        Thread.interrupted(); // a listener may have set it, and park would return at once
        LockSupport.parkNanos(this, leftNs);
      }
    } finally {
      sleeper = null;
    }
  }

  private synchronized long leftNs() {
    boolean ending = progress.isClosing() || !progress.isWorking();
    if (dueLsn > takenLsn() || progress.appendedLsn() <= takenLsn() || isFull() || ending) {
      return 0;
    }
    if (!isCollecting()) {
      awaited(progress.appendedLsn()); // for a wait below SYNCED, or a commit that is about to come
    }
    long nowNs = System.nanoTime();
    long leftNs = delayNs() - (nowNs - oldestNs);
    int commits = waiting.countAbove(progress.durableLsn());
    if (commits >= siblings || commits == 0) {
      return leftNs;
    }
    return lastHadSiblings ? Math.min(leftNs, RETURN_NS - (nowNs - lastEndNs)) : 0;
  }

  /**
   * Notes that a group is about to be written. Commits that do not fit into it keep their age.
   *
   * @return what {@link #synced} needs; null without a delay
   */
  Begun begun() {
    return isSet() ? begin() : null;
  }

  private synchronized Begun begin() {
    long nowNs = System.nanoTime();
    long fromNs = isCollecting() ? oldestNs : nowNs;
    if (!isFull()) {
      dueLsn = progress.appendedLsn(); // even if the end of a segment splits the group
    }
    // A stall of the last sync may have stopped the writers too, and then no commit came meanwhile.
    boolean busy = lastBeginNs != 0 && fromNs - lastEndNs < lastEndNs - lastBeginNs;
    Begun group = new Begun(busy ? lastBeginNs : fromNs, nowNs);
    noteSiblings();
    lastBeginNs = nowNs;
    return group;
  }

  /** A group that took the commits from {@code fromNs} on, and began at {@code atNs}. */
  record Begun(long fromNs, long atNs) {}

  /** Notes that a group's sync has ended. Must be called before its commits are acknowledged. */
  void synced(Begun group) {
    if (group == null) {
      return;
    }
    long nowNs = System.nanoTime();
    synchronized (this) {
      noteSiblings();
      lastHadSiblings = hadSiblings;
      hadSiblings = false;
      lastEndNs = nowNs;
      waiting.removeUpTo(progress.durableLsn());
    }
    if (trials != null) {
      trials.synced(group.fromNs, group.atNs, nowNs);
    }
  }

  private boolean isFull() {
    return ring.pendingBytes() + ring.oversizedBytes() >= capBytes;
  }
}
