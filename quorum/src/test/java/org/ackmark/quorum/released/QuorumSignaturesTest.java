package org.ackmark.quorum.released;

import org.ackmark.quorum.Quorum;
import org.ackmark.wal.released.SignatureContract;

/** The public types of stores over N replicas, of the simulation and of the checkers. */
class QuorumSignaturesTest implements SignatureContract {
  @Override
  public Class<?> sample() {
    return Quorum.class;
  }

  @Override
  public String releasedSum() {
    return "3bd8e559557e29fe73a932045184e3c543c9b138ea0c57dafd88b3eaf6dfc777";
  }
}
