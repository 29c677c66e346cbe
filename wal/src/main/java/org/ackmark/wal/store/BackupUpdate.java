package org.ackmark.wal.store;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import org.ackmark.wal.CorruptLogException;
import org.ackmark.wal.Level;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.Wal;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.ReplicaDirectory;
import org.ackmark.wal.io.UnfinishedCopy;
import org.ackmark.wal.io.Uninterrupted;
import org.ackmark.wal.segment.StoredLog;

/**
 * One update of a backup. It writes nothing until it has shown that the backup is a prefix of the
 * source. {@link Backup} lists the crash points. Not thread-safe; single use.
 */
final class BackupUpdate implements Closeable {
  /** An attempt fails only if the log is cleaned in the moment before its replay begins. */
  private static final int MAX_ATTEMPTS = 100;

  /** For a store whose log is not in its directory. */
  private static final UUID UNKNOWN_ID = new UUID(-1, -1);

  private final CopyTarget target;
  private final StoredBackup old; // null in the first backup
  private final Overlap overlap; // likewise
  private boolean begun;

  private BackupUpdate(CopyTarget target) throws IOException {
    List<String> names = CopyTarget.names(target.disk());
    boolean first = names.isEmpty() || names.contains(UnfinishedCopy.BACKUP);
    this.target = target;
    this.old = first ? null : StoredBackup.read(target.disk());
    this.overlap = first ? null : new Overlap(old);
    if (!first && old.wasAppendedTo()) {
      throw mismatch("it was written to after its backup at lsn=" + old.label().lastLsn());
    }
  }

  /** Locks and reads a directory that is empty or holds a backup. */
  static BackupUpdate of(Disk disk) throws IOException {
    CopyTarget target =
        CopyTarget.lock(disk, UnfinishedCopy.BACKUP, names -> requireBackup(disk, names));
    try {
      return new BackupUpdate(target);
    } catch (CorruptLogException | CorruptSnapshotException e) { // it names only the file
      try (target) {
        throw mismatch(disk, "it is damaged: " + e.getMessage());
      }
    } catch (IOException | RuntimeException | Error e) {
      try (target) {
        throw e;
      }
    }
  }

  private static void requireBackup(Disk disk, List<String> names) throws IOException {
    // Other files may lie beside a finished backup, where nothing deletes them.
    boolean finished = names.contains(BackupLabel.NAME) && !names.contains(UnfinishedCopy.BACKUP);
    for (String name : names) {
      boolean ours =
          CopyTarget.isOfLogOrStore(name)
              || List.of(BackupLabel.NAME, BackupLabel.TEMPORARY, UnfinishedCopy.BACKUP)
                  .contains(name);
      if (name.startsWith(ReplicaDirectory.TERMS)) {
        throw mismatch(disk, "it is a replica's directory");
      } else if (!ours && !finished) {
        throw mismatch(disk, "file=" + name + " is no part of a backup");
      }
    }
  }

  /** Backs up every record that was appended before the call; returns the backup's last LSN. */
  long fromLog(Wal source) throws IOException {
    if (old != null && old.snapshotLsn() > 0) {
      throw mismatch("it holds a store, and the source is a log");
    }
    requireCurrent(source);
    sync(source);
    long lastLsn = despiteCleaning(source, firstLsn -> compareAndCopy(source, firstLsn));
    finish(1, new BackupLabel(false, lastLsn, 0, BackupLabel.NO_ID));
    return lastLsn;
  }

  private static void requireCurrent(Wal source) throws IOException {
    if (source instanceof Backup.Identified identified) {
      identified.requireCurrent();
    }
  }

  private static void sync(Wal source) throws IOException {
    long lsn = source.appendedLsn();
    try {
      if (lsn > source.durableLsn()) {
        Uninterrupted.run(() -> source.await(lsn, Level.SYNCED));
      }
    } catch (IOException e) {
      if (source.level() != Level.SYNCED) {
        throw e;
      } // otherwise all that it has acknowledged is durable, and a failed log needs a backup most
    }
  }

  /** Takes one replay for both, so that no truncation comes between them. */
  private long compareAndCopy(Wal source, long firstLsn) throws IOException {
    long lastLsn = source.durableLsn();
    long fromLsn = firstLsn;
    if (old != null) {
      requireReaching(lastLsn);
      fromLsn = Math.max(firstLsn, old.firstLsn());
      if (fromLsn > old.lastLsn() && firstLsn != old.firstLsn()) {
        throw nothingInCommon(firstLsn, "keep the last record of each backup in the source");
      }
    }
    long heldLsn = old == null ? firstLsn - 1 : old.lastLsn();
    replay(
        source,
        fromLsn,
        lastLsn,
        (lsn, record) -> {
          if (lsn <= heldLsn) {
            compare(lsn, record);
            return;
          } else if (lsn == heldLsn + 1) {
            begin(BackupLabel.NO_ID);
            target.reach(heldLsn);
          }
          target.append(lsn, record);
        });
    begin(BackupLabel.NO_ID); // if there was no new record
    target.reach(heldLsn);
    return lastLsn;
  }

  /**
   * Backs up a store that keeps the snapshot {@code snapshotLsn}, if that is not 0, and the records
   * after it. They are durable up to {@code lastLsn}.
   */
  void fromStore(Wal source, SnapshotFiles files, long snapshotLsn, long lastLsn)
      throws IOException {
    requireCurrent(source);
    UUID id =
        source instanceof Backup.Identified identified
            ? identified.logId()
            : StoredLog.id(files.disk()).orElse(UNKNOWN_ID);
    long newestLsn = snapshotLsn;
    if (old != null) {
      requireEarlierState(source, id, files, snapshotLsn, lastLsn);
      newestLsn = Math.max(snapshotLsn, old.snapshotLsn());
    }
    // A snapshot that only an interrupted update has named is copied again: its sync may have
    // failed.
    boolean copies =
        newestLsn == snapshotLsn && snapshotLsn > (old == null ? 0 : old.label().snapshotLsn());
    if (copies) {
      files.check(snapshotLsn);
    }
    begin(id);
    if (copies) {
      files.copyTo(new SnapshotFiles(target.disk()), snapshotLsn);
    }
    long heldLsn = Math.max(snapshotLsn, old == null ? 0 : old.lastLsn());
    target.reach(heldLsn);
    replay(source, heldLsn + 1, lastLsn, target::append);
    finish(newestLsn + 1, new BackupLabel(false, lastLsn, newestLsn, id));
  }

  private void requireEarlierState(
      Wal source, UUID id, SnapshotFiles files, long snapshotLsn, long lastLsn) throws IOException {
    requireReaching(lastLsn);
    if (old.firstLsn() > Math.max(snapshotLsn, old.snapshotLsn()) + 1) {
      throw mismatch("it holds a log that starts at lsn=" + old.firstLsn() + ", and no store");
    }
    boolean sameSnapshot = snapshotLsn == old.snapshotLsn();
    if (sameSnapshot && snapshotLsn > 0 && digest(files) != digest(new SnapshotFiles(old.disk()))) {
      files.check(snapshotLsn);
      throw mismatch("its snapshot at lsn=" + snapshotLsn + " differs from the source's");
    }
    long comparedFromLsn =
        despiteCleaning(
            source,
            firstLsn -> {
              long fromLsn = Math.max(firstLsn, old.firstLsn());
              replay(source, fromLsn, old.lastLsn(), this::compare);
              return fromLsn;
            });
    boolean compared = comparedFromLsn <= old.lastLsn() || sameSnapshot || old.lastLsn() == 0;
    // Then the source's snapshot replaces all of the backup, so no two histories can mix.
    boolean replaces = snapshotLsn >= old.lastLsn() && id.equals(old.label().sourceId());
    if (!compared && !replaces) {
      throw nothingInCommon(source.firstLsn(), "it may be another store, or a restored one");
    }
  }

  private long digest(SnapshotFiles files) throws IOException {
    return files.addTo(new Digest(), old.snapshotLsn()).finish();
  }

  private void requireReaching(long lastLsn) throws BackupMismatchException {
    if (old.lastLsn() > lastLsn) {
      throw mismatch("it reaches lsn=" + old.lastLsn() + ", and the source only lsn=" + lastLsn);
    }
  }

  private void compare(long lsn, ByteBuffer record) throws IOException {
    if (!overlap.matches(lsn, record)) {
      throw mismatch("its record at lsn=" + lsn + " differs from the source's");
    }
  }

  private static void replay(Wal source, long fromLsn, long toLsn, RecordVisitor visitor)
      throws IOException {
    if (source.replay(fromLsn, toLsn, visitor) < toLsn) {
      throw new IOException("the source was truncated below lsn=" + toLsn + " during the backup");
    }
  }

  private interface Attempt {
    long from(long firstLsn) throws IOException;
  }

  private static long despiteCleaning(Wal source, Attempt attempt) throws IOException {
    for (int i = 0; i < MAX_ATTEMPTS; i++) {
      long firstLsn = source.firstLsn();
      try {
        return attempt.from(firstLsn);
      } catch (IllegalArgumentException e) {
        if (source.firstLsn() == firstLsn) {
          throw e;
        }
      }
    }
    throw new IOException(
        "the source discarded its first records before each of " + MAX_ATTEMPTS + " replays");
  }

  private void begin(UUID sourceId) throws IOException {
    if (begun) {
      return;
    } else if (old == null) {
      target.beginAnew();
    } else {
      BackupLabel last = old.label();
      new BackupLabel(true, last.lastLsn(), last.snapshotLsn(), sourceId).store(target.disk());
    }
    begun = true;
  }

  private void finish(long firstLsn, BackupLabel label) throws IOException {
    target.closeLog(firstLsn);
    new SnapshotFiles(target.disk()).deleteOlder(label.snapshotLsn());
    label.store(target.disk());
    if (old == null) {
      target.removeMark();
    }
  }

  private BackupMismatchException nothingInCommon(long firstLsn, String hint) {
    return mismatch(
        "it ends at lsn=%s and the source starts at lsn=%s, so they have no record to compare (%s)"
            .formatted(old.lastLsn(), firstLsn, hint));
  }

  private BackupMismatchException mismatch(String reason) {
    return mismatch(target.disk(), reason);
  }

  static BackupMismatchException mismatch(Object directory, String reason) {
    return new BackupMismatchException(
        "directory=%s can't be continued as a backup of this source: %s. It is unchanged; back up into a new directory"
            .formatted(directory, reason));
  }

  @Override
  public void close() throws IOException {
    target.close();
  }
}
