package org.ackmark.quorum.amnesia;

/**
 * One result of {@link BlackoutTable}: whether a quorum configuration loses an acknowledged write
 * when all replicas lose power simultaneously. It holds both the prediction and the observed
 * outcome. Immutable.
 *
 * @param n number of replicas
 * @param r number of replicas that answer the read
 * @param w number of replicas that acknowledged the write
 * @param synced D, the number of acknowledging replicas that had synced the write; the other
 *     acknowledging replicas had written it without a sync
 * @param tried number of read quorums (sets of R replicas) that were tested
 * @param missed number of tested read quorums that missed the write
 */
public record BlackoutCell(int n, int r, int w, int synced, int tried, int missed) {

  /** Whether at least one replica is predicted to have the write: D is at least 1. */
  public boolean predictedRecoverable() {
    return synced >= 1;
  }

  /** Whether every read is predicted to include the write: D + R &gt; N. */
  public boolean predictedSafe() {
    return synced + r > n;
  }

  /** Whether at least one read returned the write. */
  public boolean foundRecoverable() {
    return missed < tried;
  }

  /** Whether every read returned the write. */
  public boolean foundSafe() {
    return missed == 0;
  }

  /** Whether the result is as predicted. */
  public boolean asPredicted() {
    return predictedSafe() == foundSafe() && predictedRecoverable() == foundRecoverable();
  }
}
