package org.ackmark.wal.released;

import org.ackmark.wal.Wal;

/** The log's and the core store's public types. */
class WalSignaturesTest implements SignatureContract {
  @Override
  public Class<?> sample() {
    return Wal.class;
  }

  @Override
  public String releasedSum() {
    return "02587d219066d42fe9b208efda8a664fa9f8c13514b69a7ef14126db6a798ec2";
  }
}
