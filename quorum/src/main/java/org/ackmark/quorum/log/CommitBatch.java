package org.ackmark.quorum.log;

import java.io.IOException;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.commit.BatchListener;

/** One wait in a replica's log that stands for several commits of the leader's callers. */
record CommitBatch(int commits, AckListener.Brief reached) implements BatchListener {
  @Override
  public void completed(long lsn, IOException failure) {
    reached.completed(lsn, failure);
  }
}
