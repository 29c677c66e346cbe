package org.ackmark.wal.store;

import java.io.IOException;
import org.ackmark.wal.Wal;
import org.ackmark.wal.directory.ReplicaDirectory;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;

/**
 * Tells a log that somebody has kept whole from one that a default store has not cleaned yet. Both
 * start at LSN 1, and a crash during the first snapshot leaves a log of any size. So a default
 * store marks its directory with an empty file before it writes the first record.
 */
final class History {
  static final String BOUNDED_MARK = "store.bounded";

  private History() {}

  /**
   * Returns whether the log has been kept whole under other options. If not, the mark is durable on
   * return, unless the log's start says as much. Blocks on disk I/O.
   */
  static boolean isKeptElseMark(Disk disk, Wal log, StoreState recovered) throws IOException {
    if (log.firstLsn() > 1 || disk.list().contains(BOUNDED_MARK)) {
      return false;
    }
    // A follower gets its leader's records without the mark, so only its size can tell.
    boolean kept =
        ReplicaDirectory.holdsTerms(disk)
            ? recovered.logBytes() >= Housekeeper.MIN_LOG_BYTES
            : recovered.lsn() > 0;
    if (!kept) {
      disk.create(BOUNDED_MARK, FileMethod.FDATASYNC).close();
      disk.sync();
    }
    return kept;
  }

  static IOException notCleaned(Disk disk) {
    return new IOException(
        "the log in directory=%s keeps growing: it has every record since lsn=1, and StoreOptions.DEFAULTS deletes no history that other options have kept. To delete it, call snapshot() once or use StoreOptions.BOUNDED; to keep it, use StoreOptions.MANUAL"
            .formatted(disk));
  }
}
