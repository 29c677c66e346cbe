package org.ackmark.wal.store;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteOrder;
import java.nio.file.AccessDeniedException;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.Wal;
import org.ackmark.wal.directory.ReplicaDirectory;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.segment.StoredLog;

/**
 * Who wrote a log or a file, judged by its content. A name proves nothing, and neither does a
 * missing snapshot.
 */
enum Author {
  STORE,
  OTHER,
  /** There is nothing to read. */
  UNKNOWN;

  /** A record of another program may look like a store's, but not so many in a row. */
  private static final int SAMPLED_RECORDS = 8;

  private interface Records {
    void replay(long fromLsn, long toLsn, RecordVisitor visitor) throws IOException;
  }

  static Author of(StoredLog log) throws IOException {
    return of(log::replay, log.firstLsn(), log.lastLsn());
  }

  static Author of(Wal log) throws IOException {
    long firstLsn = log.firstLsn();
    try {
      return of(log::replay, firstLsn, log.writtenLsn());
    } catch (IllegalArgumentException e) {
      if (log.firstLsn() == firstLsn) {
        throw e;
      }
      return of(log); // they were discarded meanwhile
    }
  }

  private static Author of(Records records, long firstLsn, long lastLsn) throws IOException {
    if (firstLsn > lastLsn) {
      return UNKNOWN;
    }
    try {
      records.replay(
          firstLsn, Math.min(lastLsn, firstLsn + SAMPLED_RECORDS - 1), StoreRecord::cells);
      return STORE;
    } catch (CorruptRecordException e) {
      return OTHER;
    }
  }

  /**
   * Whether the file with that snapshot's name is a store's, even a damaged one, and not an
   * application's own. While the log has no records, a foreign header counts as the application's
   * own, and a blank one as damaged.
   */
  static boolean isSnapshot(Disk disk, long lsn, ScopedValue.CallableOp<Author, IOException> ofLog)
      throws IOException {
    return disk.list().contains(ReplicaDirectory.STORE_MARK)
        || switch (ofFile(disk, lsn)) {
          case STORE -> true;
          case OTHER -> ofLog.call() == STORE;
          case UNKNOWN -> ofLog.call() != OTHER;
        };
  }

  private static Author ofFile(Disk disk, long lsn) throws IOException {
    try (Arena arena = Arena.ofConfined();
        OpenSnapshot snapshot = new SnapshotFiles(disk).open(lsn)) {
      MemorySegment header = arena.allocate(SnapshotFormat.HEADER_BYTES);
      var _ = snapshot.file().read(header, 0, header.byteSize(), 0);
      return SnapshotFormat.author(header.asByteBuffer().order(ByteOrder.LITTLE_ENDIAN), lsn);
    } catch (AccessDeniedException e) { // a disk opens files for writing too
      return UNKNOWN;
    }
  }
}
