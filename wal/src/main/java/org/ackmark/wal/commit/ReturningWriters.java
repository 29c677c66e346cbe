package org.ackmark.wal.commit;

/**
 * Finds out whether the writers that a sync acknowledges commit again at once, as in a closed loop.
 * Only then may the next group wait for them.
 *
 * <p>Identity does not tell: a pool reuses its threads for unrelated requests, and a client may
 * come back on a new thread. But writers that return all arrive while the group waits, and leave
 * its sync quiet, whereas independent requests go on arriving. So each wait is judged by these two
 * counts. Waiting ends when more waits fail than succeed. It is tried again at growing intervals,
 * and only on a log that is busy without a break. Not thread-safe.
 */
public final class ReturningWriters {
  /** In a closed loop, several commits wait at the end of every sync. */
  private static final int BUSY_SYNCS = 8;

  /** Under an open load, the trials then delay about one group in a thousand. */
  private static final int MAX_PAUSE_SYNCS = 2048;

  private static final int PAUSE_GROWTH = 4;

  /** So many failed waits in a row are forgiven after as many good ones, as when the JVM pauses. */
  private static final int MAX_CREDIT = 16;

  /** A writer that stays away costs the others only so many times the usual wait. */
  private static final int PATIENCE = 4;

  /** Giving up sooner saves little, and misses a writer whose processor was asleep. */
  private static final int MAX_PARTS_OF_SYNC = 8;

  /** Time to wake two threads, one after the other. */
  static final long LONE_RETURN_NS = 200_000;

  private int pauseSyncs = BUSY_SYNCS;
  private int syncsUntilTrial = BUSY_SYNCS;
  private int credit;
  private int loneCredit; // rises with each sync for a single writer that had returned at once
  private double returnNs; // the usual wait for all writers; 0 if it is not known

  // The last sync, and the group after it. Counts are of all commits since the log was opened.
  private long syncedNs;
  private long syncedCount;
  private long beganNs;
  private long beganCount;
  private long groupSize;
  private boolean complete; // whether all writers of the sync before had returned
  private long limitNs; // 0 if the group does not wait

  /** Whether the writers are known to return, or it is time to try. */
  public boolean doReturn() {
    return syncsUntilTrial == 0;
  }

  /** Whether the log has a single writer, which commits again within {@link #LONE_RETURN_NS}. */
  boolean doesLoneWriterReturn() {
    return loneCredit >= BUSY_SYNCS;
  }

  /** The count of commits once the writers of the last sync have returned. */
  public long expectedCount() {
    return syncedCount + groupSize;
  }

  /**
   * Notes that the next group waits for the writers, and returns how long it may.
   *
   * @param syncNs the duration of a sync, which is the most that a wait can save
   */
  public long beginWait(long syncNs) {
    limitNs = syncNs;
    long patienceNs = returnNs == 0 ? syncNs : (long) (PATIENCE * returnNs);
    return Math.clamp(patienceNs, syncNs / MAX_PARTS_OF_SYNC, syncNs);
  }

  /** Notes that a group is about to be written, when {@code count} commits have arrived in all. */
  public void groupBegins(long count, long nowNs) {
    complete = count >= expectedCount();
    beganCount = count;
    beganNs = nowNs;
  }

  /**
   * Notes the end of that group's sync. Must be called before its writers are told.
   *
   * @param served the number of commits that it acknowledges
   */
  public void groupSynced(long count, long served, long nowNs) {
    long duringSync = count - beganCount;
    if (limitNs != 0) {
      judge(beganCount - syncedCount, duringSync, beganNs - syncedNs);
    } else if (!doReturn()) {
      boolean shared = served + duringSync > 1;
      syncsUntilTrial = shared ? syncsUntilTrial - 1 : Math.max(syncsUntilTrial, BUSY_SYNCS);
    }
    if (served != 1 || duringSync != 0) {
      loneCredit = 0;
    } else if (beganNs - syncedNs < LONE_RETURN_NS) {
      loneCredit = Math.min(loneCredit + 1, MAX_CREDIT);
    } else {
      loneCredit /= 2;
    }
    limitNs = 0;
    groupSize = served;
    syncedCount = count;
    syncedNs = nowNs;
  }

  private void judge(long duringWait, long duringSync, long waitedNs) {
    // A timer is late, so the last writer may end a wait after its limit.
    if (duringWait > 2 * duringSync && waitedNs < (complete ? 2 * limitNs : limitNs)) {
      credit = Math.min(credit + 1, MAX_CREDIT);
      pauseSyncs = credit == MAX_CREDIT ? BUSY_SYNCS : pauseSyncs;
      if (complete || duringSync > 0) { // otherwise a writer has left, and was not late
        returnNs += ((double) waitedNs - returnNs) / (returnNs == 0 ? 1 : 8);
      }
    } else if (credit > 0) {
      credit--;
    } else {
      pauseSyncs = Math.min(PAUSE_GROWTH * pauseSyncs, MAX_PAUSE_SYNCS);
      syncsUntilTrial = pauseSyncs;
      returnNs = 0;
    }
  }
}
