package org.ackmark.bench.crash.catalogue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Set;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.spi.ForeignLog;

/** Group commit without a thread of its own: the first caller that waits syncs for all. */
final class LeaderLog implements ForeignLog {
  private final GrowingSegments segments;
  private boolean hasLeader;
  private long durableToken;

  LeaderLog(SegmentFolder folder, Set<Flaw> flaws) throws IOException {
    segments = new GrowingSegments(folder, flaws);
  }

  @Override
  public long append(ByteBuffer record) throws IOException {
    return segments.write(record);
  }

  @Override
  public void await(long token) throws IOException, InterruptedException {
    if (mustLead(token)) {
      long syncedToken = 0;
      try {
        syncedToken = segments.sync();
      } finally {
        resign(syncedToken);
      }
    }
  }

  private synchronized boolean mustLead(long token) throws InterruptedException {
    while (hasLeader && durableToken < token) {
      wait();
    }
    if (durableToken >= token) {
      return false;
    }
    hasLeader = true;
    return true;
  }

  private synchronized void resign(long syncedToken) {
    durableToken = Math.max(durableToken, syncedToken);
    hasLeader = false;
    notifyAll();
  }

  @Override
  public void replay(RecordVisitor visitor) throws IOException {
    segments.scan(Frames.numbered(visitor));
  }

  @Override
  public void close() throws IOException {
    segments.close();
  }
}
