package org.ackmark.wal.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Compares a source's records with those of its backup. Only digests of the backup's records are
 * read ahead, so memory does not depend on the records' size. Not thread-safe.
 */
final class Overlap {
  private static final int READ_AHEAD_RECORDS = 4096;

  private final StoredBackup backup;
  private final Digest digest = new Digest();
  private final long[] digests = new long[READ_AHEAD_RECORDS];
  private long fromLsn = 1; // of the records in digests
  private long toLsn;

  Overlap(StoredBackup backup) {
    this.backup = backup;
  }

  /** Whether the backup has this record at {@code lsn}, which must lie within the backup. */
  boolean matches(long lsn, ByteBuffer record) throws IOException {
    if (lsn < fromLsn || lsn > toLsn) {
      fromLsn = lsn;
      toLsn = Math.min(backup.lastLsn(), lsn + READ_AHEAD_RECORDS - 1);
      backup
          .log()
          .replay(
              fromLsn,
              toLsn,
              (at, held) -> digests[(int) (at - fromLsn)] = digest.add(held).finish());
    }
    return digests[(int) (lsn - fromLsn)] == digest.add(record).finish();
  }

  /** Whether the store still has each key as the backup has it. */
  boolean isAllIn(LogStore store) throws IOException {
    StoreState state = store.visible();
    Set<Bytes> differing = new HashSet<>();
    Consumer<List<Change>> compare =
        batch -> {
          boolean certain = batch.stream().allMatch(it -> it.version() == Change.UNVERSIONED);
          for (Change change : batch) {
            if (!isInEffect(change, state)) {
              differing.add(change.key());
            } else if (certain) {
              differing.remove(change.key());
            }
          }
        };
    if (backup.snapshotLsn() > 0) {
      try (OpenSnapshot snapshot = new SnapshotFiles(backup.disk()).open(backup.snapshotLsn())) {
        snapshot.read(cell -> compare.accept(List.of(Cells.change(cell))));
      }
    }
    long firstLsn = Math.max(backup.firstLsn(), backup.snapshotLsn() + 1);
    backup
        .log()
        .replay(
            firstLsn,
            backup.lastLsn(),
            (lsn, record) -> compare.accept(StoreRecord.decode(lsn, record).changes()));
    return differing.isEmpty();
  }

  private static boolean isInEffect(Change change, StoreState state) {
    Optional<Bytes> value =
        change instanceof Change.Put put ? Optional.of(put.value()) : Optional.empty();
    Versioned held = state.read(change.key());
    return held.value().equals(value) && held.version() >= change.version();
  }
}
