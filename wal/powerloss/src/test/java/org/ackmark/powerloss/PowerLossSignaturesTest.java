package org.ackmark.powerloss;

import org.ackmark.wal.released.SignatureContract;

/** The public types of the file system that loses power. */
class PowerLossSignaturesTest implements SignatureContract {
  @Override
  public Class<?> sample() {
    return PowerLossFileSystem.class;
  }

  @Override
  public String releasedSum() {
    return "226827d3a34aae12b797c4e9111dd054e73515f307f2d5b026595f40d858944c";
  }
}
