package org.ackmark.quorum.amnesia;

import java.util.Optional;
import org.ackmark.quorum.Quorum;

/**
 * The predicted and observed loss of an acknowledged write for one quorum configuration, after k
 * replicas crash and lose their unsynced data. Immutable.
 *
 * @param quorum N, R, W and the level of the acknowledgements
 * @param forgetful number of replicas that restarted at once: k
 * @param tried number of cases, which differ in the replicas that restarted and the R that answered
 * @param missed number of these cases in which the read missed the acknowledged write
 * @param loss one of the cases that missed it; empty when none did
 */
public record AmnesiaCell(
    Quorum quorum, int forgetful, int tried, int missed, Optional<Loss> loss) {

  /**
   * A case in which an acknowledged write was missed; replicas 0 to W − 1 had acknowledged it.
   *
   * @param restarted the replicas that restarted, as a bit mask
   * @param answering the replicas that answered the read, as a bit mask
   */
  public record Loss(int restarted, int answering) {}

  /** Whether {@link Quorum#meetsAfterAmnesia} predicts that no read can miss the write. */
  public boolean predictedSafe() {
    return quorum.meetsAfterAmnesia(forgetful);
  }

  /** Whether no read missed the write. */
  public boolean foundSafe() {
    return missed == 0;
  }

  /** Whether the result is as predicted. */
  public boolean asPredicted() {
    return predictedSafe() == foundSafe();
  }
}
