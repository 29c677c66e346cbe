package org.ackmark.wal.commit;

/**
 * A short wait between two group commits. It gives the writers whose records were just acknowledged
 * time to submit new records and join the next group. If the writers are blocking threads, the last
 * thread to submit a record writes and syncs the next group. If the writers use listeners, the wait
 * ends when all listeners have been called; if those hand their work to another thread, the thread
 * that called them spins until it is done. If some writers have not submitted a record by the
 * deadline, the background committer thread writes and syncs the group. The committer polls for the
 * deadline, so that it does not have to be woken for every group.
 *
 * <p>The thread that performed the sync starts the wait by opening the window. Any thread may close
 * it or read its state.
 */
final class GroupJoinWindow {
  /** The committer stops checking when no such wait has happened for this time. */
  private static final long WATCH_NS = 5_000_000;

  private static final long POLL_INTERVAL_NS = 100_000;

  /**
   * Frequent checks keep a second CPU awake. A virtual machine with a CPU quota is then stopped by
   * its host: for 10 ms of each 100 ms, where this was measured.
   */
  private static final long RELAXED_POLL_INTERVAL_NS = 2_000_000;

  /**
   * After so many groups to which all writers returned, the committer checks only at the next
   * interval. A writer that stays away then delays its group by that, but under 1 % of all groups.
   */
  private static final int RELIABLE_ROUNDS = 128;

  private static final long RELIABLE_POLL_INTERVAL_NS = 1_000_000;

  private volatile int completeInARow;
  private volatile long expectedCount; // 0: not waiting
  private volatile long deadlineNs;
  private volatile boolean watched;
  private volatile boolean relaxed;

  /** Waits until the log has had {@code count} commits in all, at most until {@code deadline}. */
  void begin(long count, long deadline) {
    deadlineNs = deadline;
    expectedCount = count;
  }

  void end() {
    if (expectedCount != 0) {
      expectedCount = 0;
    }
  }

  /** Like {@link #end()}, for the leader, who knows whether all blocking writers have returned. */
  void end(boolean allReturned) {
    end();
    int next = allReturned ? Math.min(completeInARow + 1, RELIABLE_ROUNDS) : 0;
    if (completeInARow != next) {
      completeInARow = next;
    }
  }

  boolean isOpen() {
    return expectedCount != 0;
  }

  /** Whether all writers have returned. */
  boolean isComplete(long count) {
    return count >= expectedCount;
  }

  /** Whether the log is waiting and the deadline has not passed. */
  boolean isAwaited() {
    return expectedCount != 0 && System.nanoTime() - deadlineNs < 0;
  }

  /** Whether the committer will check the deadline in time; if not, it must be signalled. */
  boolean isWatched() {
    return watched;
  }

  /** Lets the committer check seldom, because another thread will call {@link #alert} in time. */
  void relax() {
    relaxed = true;
  }

  /** Ends {@link #relax}. Returns whether the committer may oversleep, and must be signalled. */
  boolean alert() {
    if (!relaxed) {
      return false;
    }
    relaxed = false;
    return true;
  }

  private long shortestSleepNs() {
    if (relaxed) {
      return RELAXED_POLL_INTERVAL_NS;
    }
    return completeInARow == RELIABLE_ROUNDS ? RELIABLE_POLL_INTERVAL_NS : POLL_INTERVAL_NS;
  }

  /** How long the committer may sleep before it checks again; 0 to sleep until signalled. */
  long pollIntervalNs() {
    return pollIntervalNs(System.nanoTime());
  }

  long pollIntervalNs(long nowNs) {
    if (isOpen() && nowNs - deadlineNs >= WATCH_NS) {
      end();
      return POLL_INTERVAL_NS; // checks once more, for threads that have relied on it until now
    }
    watched = isOpen() || nowNs - deadlineNs < WATCH_NS && deadlineNs != 0;
    if (!watched && isOpen()) {
      watched = true; // begun after the first check, by a thread that saw watched as true
    }
    return watched ? Math.max(shortestSleepNs(), deadlineNs - nowNs) : 0;
  }
}
