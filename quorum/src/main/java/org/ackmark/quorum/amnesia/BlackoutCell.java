package org.ackmark.quorum.amnesia;

/**
 * The predicted and observed loss of an acknowledged write for one quorum configuration, after all
 * replicas lose power simultaneously. Immutable.
 *
 * @param n number of replicas
 * @param r number of replicas that answer the read
 * @param w number of replicas that acknowledged the write
 * @param synced number of these that had synced it: D; the others had only written it
 * @param tried number of sets of R replicas
 * @param missed number of these sets that missed the write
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
