package org.ackmark.peers.control;

import java.io.IOException;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.spi.GroupedLog;
import org.ackmark.wal.spi.RecordGroup;

/**
 * An adapter that exposes only the write and sync operations of Ackmark's own log. {@link
 * GroupedLog} then adds group commit, exactly as it does for third-party logs.
 */
record StoredGroup(AdaptedGroup log, long records) implements GroupedLog.Store {
  @Override
  public void write(RecordGroup group) throws IOException, InterruptedException {
    long last = 0;
    for (int i = 0; i < group.size(); i++) {
      last = log.append(group.record(i));
    }
    log.await(last);
  }

  @Override
  public void replay(RecordVisitor visitor) throws IOException {
    log.replay(visitor);
  }

  @Override
  public long syncs() {
    return log.syncs();
  }

  @Override
  public void close() throws IOException {
    log.close();
  }
}
