package org.ackmark.quorum.amnesia;

import java.util.Optional;
import org.ackmark.quorum.Quorum;

/**
 * One result of {@link AmnesiaTable}: whether a quorum configuration loses an acknowledged write
 * when k replicas crash and lose their unsynced data. It holds both the prediction and the observed
 * outcome. Immutable.
 *
 * @param quorum N, R, W and the level of the acknowledgements
 * @param forgetful k, the number of replicas that crashed and restarted simultaneously
 * @param tried number of cases tested; each case is one choice of the k replicas that restart and
 *     the R replicas that answer the read
 * @param missed number of these cases in which the read missed the acknowledged write
 * @param loss an example case in which the read missed the write; empty if there is no such case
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
