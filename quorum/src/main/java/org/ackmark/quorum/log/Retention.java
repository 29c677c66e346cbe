package org.ackmark.quorum.log;

/**
 * Keeps the leader from deleting the records that follow a snapshot which a follower is receiving.
 * Otherwise the follower would need the next snapshot as soon as it had this one. If the link
 * carries the load, fewer bytes are appended during a transfer than the snapshot has; a backlog of
 * several times that size ends the retention. Guarded by the monitor of the {@link FollowerLink}.
 */
final class Retention {
  private static final int MAX_SNAPSHOTS_BEHIND = 4;

  private final Tail tail;
  private final long slackBytes;

  private long firstLsn = Long.MAX_VALUE;
  private long settledBytes; // of the tail: appended before the retention began, or sent since
  private long snapshotBytes;

  Retention(Tail tail, long slackBytes) {
    this.tail = tail;
    this.slackBytes = slackBytes;
  }

  /** The first record to keep; {@link Long#MAX_VALUE} for none. */
  long firstLsn() {
    return firstLsn;
  }

  private boolean isActive() {
    return firstLsn != Long.MAX_VALUE;
  }

  void keepFrom(long lsn) {
    if (!isActive()) {
      settledBytes = tail.totalBytes();
      snapshotBytes = 0;
    }
    firstLsn = lsn;
  }

  void sending(Installer.Source snapshot) {
    snapshotBytes = Math.max(snapshotBytes, snapshot.sizeBytes());
  }

  void sent(Records records) {
    settledBytes += records.heapBytes();
  }

  void received(long lsn) {
    firstLsn = isActive() ? Math.max(firstLsn, lsn + 1) : firstLsn;
  }

  boolean isExceeded() {
    return isActive()
        && tail.totalBytes() - settledBytes > MAX_SNAPSHOTS_BEHIND * snapshotBytes + slackBytes;
  }

  void end() {
    firstLsn = Long.MAX_VALUE;
  }
}
