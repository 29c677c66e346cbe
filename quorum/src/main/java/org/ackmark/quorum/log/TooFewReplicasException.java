package org.ackmark.quorum.log;

import java.io.IOException;

/**
 * Thrown when fewer replicas than the write quorum W answer within the timeout. The outcome of the
 * write is <em>indeterminate</em>: the record may be lost, be acknowledged to another caller later,
 * or be found by the next leader. The log stays usable, and acknowledges again when W replicas
 * answer.
 */
public final class TooFewReplicasException extends IOException {
  private static final long serialVersionUID = 1L;

  TooFewReplicasException(LogCluster cluster, String what, String troubles) {
    this(
        "%s within %s, with answers from fewer than w=%s of n=%s replicas"
            .formatted(
                what, cluster.options().timeout(), cluster.quorum().w(), cluster.quorum().n()),
        troubles);
  }

  TooFewReplicasException(String what, String troubles) {
    super(what + ": " + (troubles.isEmpty() ? "the replicas answer too slowly" : troubles));
  }

  static TooFewReplicasException atStart(
      LogCluster cluster, int needed, long timeouts, String troubles) {
    return new TooFewReplicasException(
        "the leader did not start: it needs %s of n=%s replicas, and made no progress for %s"
            .formatted(
                needed, cluster.quorum().n(), cluster.options().timeout().multipliedBy(timeouts)),
        troubles);
  }
}
