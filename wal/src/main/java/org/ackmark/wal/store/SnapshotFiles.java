package org.ackmark.wal.store;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;
import org.ackmark.wal.Wal;
import org.ackmark.wal.directory.WholeFile;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;

/**
 * Reads, writes and deletes the key-value store's snapshot files in the log directory. Files are
 * written atomically ({@link WholeFile}), so a crash can't corrupt them. Not thread-safe; the
 * calling store must hold the directory lock.
 *
 * @param disk the directory, shared with the log; fails permanently after its first failed sync
 */
record SnapshotFiles(Disk disk) {
  /** The highest LSN in a snapshot's name, up to which the log was synced; 0 when there is none. */
  static long highestLsn(Disk disk) throws IOException {
    return disk.list().stream().flatMapToLong(n -> SnapshotName.lsn(n).stream()).max().orElse(0);
  }

  /**
   * Replays the log onto the newest valid snapshot from which it continues without a gap, or onto
   * the empty state when it has every record.
   *
   * @param refused receives the damaged snapshots that were skipped, newest first
   * @throws CorruptSnapshotException when a snapshot that the log needs is damaged or missing
   */
  StoreReplay.Replayed recover(Wal log, List<CorruptSnapshotException> refused) throws IOException {
    long firstLsn = log.firstLsn();
    for (long lsn : lsnsDescending()) {
      if (lsn + 1 < firstLsn) {
        break;
      }
      try (OpenSnapshot snapshot = open(lsn)) {
        return StoreReplay.of(log, lsn, snapshot.file().sizeBytes(), snapshot::read);
      } catch (CorruptSnapshotException e) {
        refused.add(e);
      }
    }
    if (firstLsn <= 1) {
      return StoreReplay.of(log, 0, 0, _ -> {});
    }
    throw refused.isEmpty() ? missing(firstLsn) : refused.getFirst();
  }

  static CorruptSnapshotException missing(long firstLsn) {
    return new CorruptSnapshotException(
        SnapshotName.of(firstLsn - 1),
        0,
        "the snapshot is missing, and the log starts at lsn="
            + firstLsn
            + ", so the earlier records are lost");
  }

  /** Throws {@link java.nio.file.NoSuchFileException} when a newer snapshot has replaced it. */
  OpenSnapshot open(long lsn) throws IOException {
    return new OpenSnapshot(lsn, disk.open(SnapshotName.of(lsn), FileMethod.FDATASYNC));
  }

  /** Writes a snapshot again, because the sync of its name may have failed. Durable on return. */
  void rewrite(long lsn) throws IOException {
    try (OpenSnapshot snapshot = open(lsn)) {
      snapshot.copyTo(disk);
    }
  }

  /** The snapshot is durable on return. If this fails, older snapshots are unchanged. */
  void write(StoreState state, LongSupplier loggedBytes) throws IOException {
    deleteTemporaries();
    WholeFile.write(
        disk,
        SnapshotName.temporary(state.lsn()),
        SnapshotName.of(state.lsn()),
        file -> SnapshotWriter.write(state, file, loggedBytes));
  }

  /** Deletes the snapshots older than {@code lsn}. A crash may restore them, which is harmless. */
  void deleteOlder(long lsn) throws IOException {
    for (long old : lsnsDescending()) {
      if (old < lsn) {
        disk.delete(SnapshotName.of(old));
      }
    }
  }

  void deleteTemporaries() throws IOException {
    for (String name : disk.list()) {
      if (SnapshotName.isTemporary(name)) {
        disk.delete(name);
      }
    }
  }

  /**
   * Beside a running store: a listing during which one snapshot replaces another may show neither.
   */
  List<Long> liveLsnsDescending() throws IOException {
    List<Long> lsns = lsnsDescending();
    return lsns.isEmpty() ? lsnsDescending() : lsns;
  }

  List<Long> lsnsDescending() throws IOException {
    List<Long> lsns = new ArrayList<>();
    for (String name : disk.list()) {
      SnapshotName.lsn(name).ifPresent(lsns::add);
    }
    lsns.sort(Comparator.reverseOrder());
    return lsns;
  }
}
