package org.ackmark.wal.store;

import java.util.List;

/**
 * A summary of the recovery performed when a key-value store was opened.
 *
 * @param snapshotLsn the last record in the snapshot that was loaded; 0 when none was loaded
 * @param replayedRecords number of log records applied after the snapshot
 * @param refusedSnapshots damaged snapshots that were skipped because their contents could be
 *     rebuilt from the log, newest first
 */
public record StoreRecovery(
    long snapshotLsn, long replayedRecords, List<CorruptSnapshotException> refusedSnapshots) {
  /** Copies the list. */
  public StoreRecovery {
    refusedSnapshots = List.copyOf(refusedSnapshots);
  }
}
