package org.ackmark.wal.commit;

import org.ackmark.wal.AckListener;
import org.ackmark.wal.WalOptions;

/**
 * A non-blocking acknowledgement listener for the last record of a batch. Registering it signals to
 * the log that the batch is complete. This interface is meant for callers that batch records
 * themselves, such as a replication leader. When such a listener is added, the {@code group} log
 * variant syncs without waiting for more writers, unless a group delay is configured. After the
 * sync, the log's committer thread sleeps instead of spinning while it waits for the next batch.
 */
@FunctionalInterface
public interface BatchListener extends AckListener.Brief {
  /**
   * The number of commits in the batch, which count towards {@link WalOptions#groupSiblings}. Must
   * not block.
   */
  default int commits() {
    return 1;
  }
}
