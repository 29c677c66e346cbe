package org.ackmark.wal.commit;

/**
 * Decides adaptively whether a group commit should wait for the previous group's writers to submit
 * their next records. For a {@link PipelinedGroup}, decides whether to wait for the previous
 * group's write to complete.
 *
 * <p>Suppose that each writer submits its next record as soon as its previous record is
 * acknowledged. If the log does not wait, the writers split into two alternating groups. Each sync
 * then covers only half of the writers, and each commit takes almost as long as two syncs.
 *
 * <p>Waiting helps if writers resubmit quickly, as they do with listeners, virtual threads or a
 * small number of platform threads. It does not help if records arrive at random times. Nor does it
 * help if waking the writers takes as long as a sync, because one group can then wake up while the
 * other group is being synced.
 *
 * <p>Because the better choice depends on the workload, this class periodically compares the
 * latency with and without waiting, and uses the faster strategy. Not thread-safe.
 */
final class Linger {
  /** Rounds after a change of method before measuring starts. */
  private static final int SETTLING_ROUNDS = 8;

  private static final int MEASURED_ROUNDS = 64;
  private static final int FIRST_STAY_ROUNDS = 64;
  private static final int MAX_STAY_ROUNDS = 8192;

  /**
   * The other method must take less than this fraction of the time to be kept; smaller differences
   * are noise.
   */
  private static final double CLEARLY = 0.95;

  /** A round counts as at most this many syncs: in the rest of the time the log was idle. */
  private static final int MAX_SYNCS_PER_ROUND = 4;

  /** Ample time to wake the application's thread, and for it to append one record. */
  private static final long HAND_OVER_NS = 500_000;

  private static final long RETURN_NS = 2_000;

  private double syncNs;
  private boolean lingers;
  private boolean trial;
  private int stayRounds = FIRST_STAY_ROUNDS;
  private int roundsLeft = FIRST_STAY_ROUNDS + MEASURED_ROUNDS;
  private double stayedNs;
  private long endedNs;
  private double measuredNs;
  private long measuredRecords;

  Linger(boolean lingers) {
    this.lingers = lingers;
  }

  boolean lingers() {
    return lingers;
  }

  /** How long to wait for missing writers; 0 for not at all. */
  long budgetNs() {
    return lingers ? (long) syncNs : 0;
  }

  /**
   * Like {@link #budgetNs}, for a thread that spins until listeners have caused {@code missing}
   * more records. That takes no longer on a slow device, and under an open load they never do.
   */
  long spinBudgetNs(long missing) {
    return Math.min(budgetNs(), HAND_OVER_NS + missing * RETURN_NS);
  }

  /**
   * Notes a round that served more than one writer.
   *
   * <p>Records at random times come as fast with either method, but do not wait as long. By
   * Little's law they wait for the time of a round, times the records that wait, divided by the
   * records of a round. In a closed loop of listeners that is shortest where most are served. How
   * many blocked callers wait says less, because others are being woken.
   *
   * @param records number of records that it made durable
   * @param waiting number of records that waited at its end, or 1 to compare only how many records
   *     are served in a time
   * @param elapsedNs duration of its sync
   * @param nowNs time at its end
   */
  void ended(long records, long waiting, long elapsedNs, long nowNs) {
    syncNs = syncNs == 0 ? (double) elapsedNs : syncNs + ((double) elapsedNs - syncNs) / 8;
    double roundNs = Math.min((double) (nowNs - endedNs), MAX_SYNCS_PER_ROUND * syncNs);
    endedNs = nowNs;
    roundsLeft--;
    if (roundsLeft < MEASURED_ROUNDS) {
      measuredNs += roundNs * (double) waiting;
      measuredRecords += records;
    }
    if (roundsLeft == 0) {
      decide(measuredNs / (double) measuredRecords);
      measuredNs = 0;
      measuredRecords = 0;
    }
  }

  private void decide(double ns) {
    if (!trial) {
      stayedNs = ns;
      go(!lingers, true, SETTLING_ROUNDS);
    } else if (ns < CLEARLY * stayedNs) {
      stayRounds = FIRST_STAY_ROUNDS;
      go(lingers, false, stayRounds);
    } else {
      stayRounds = Math.min(2 * stayRounds, MAX_STAY_ROUNDS);
      go(!lingers, false, stayRounds);
    }
  }

  private void go(boolean lingerNow, boolean asTrial, int unmeasuredRounds) {
    lingers = lingerNow;
    trial = asTrial;
    roundsLeft = unmeasuredRounds + MEASURED_ROUNDS;
  }
}
