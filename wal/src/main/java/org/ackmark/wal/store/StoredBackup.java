package org.ackmark.wal.store;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.ackmark.wal.CorruptLogException;
import org.ackmark.wal.directory.ReplicaDirectory;
import org.ackmark.wal.directory.UnfinishedCopy;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.segment.StoredLog;

/**
 * What the directory of a backup, or of any closed log or store, holds. Reading it changes no file.
 * The caller holds the directory's lock. Not thread-safe.
 *
 * @param log null if only the label was read
 * @param label for a directory without one, a label that fits its records
 * @param firstLsn the first record that counts
 * @param lastLsn the last record, or the snapshot's LSN if that is higher
 * @param snapshotLsn of the newest snapshot; 0 when there is none
 */
record StoredBackup(
    Disk disk, StoredLog log, BackupLabel label, long firstLsn, long lastLsn, long snapshotLsn) {

  /** Believes the label if the files are as its update left them; otherwise like {@link #read}. */
  static StoredBackup skim(Disk disk) throws IOException {
    BackupLabel label = disk.list().contains(BackupLabel.NAME) ? BackupLabel.load(disk) : null;
    if (label == null || label.updating() || label.state() != digestOfFiles(disk)) {
      return read(disk);
    }
    return new StoredBackup(
        disk, null, label, label.firstLsn(), label.lastLsn(), label.snapshotLsn());
  }

  /** Covers names and sizes. It changes when the log is opened, because that makes a segment. */
  static long digestOfFiles(Disk disk) throws IOException {
    Digest digest = new Digest();
    for (String name : disk.list().stream().filter(CopyTarget::isOfLogOrStore).sorted().toList()) {
      try (LogFile file = disk.open(name, FileMethod.FDATASYNC)) {
        digest.add(StandardCharsets.UTF_8.encode(name)).add(file.sizeBytes());
      }
    }
    return digest.finish();
  }

  /** Checks every record and the snapshot, and throws when they are damaged or don't fit. */
  static StoredBackup read(Disk disk) throws IOException {
    List<String> names = disk.list();
    UnfinishedCopy.refuse(disk, names);
    StoredLog log = StoredLog.read(disk);
    BackupLabel label =
        names.contains(BackupLabel.NAME)
            ? BackupLabel.load(disk)
            : new BackupLabel(false, log.lastLsn(), 0, BackupLabel.NO_ID, 0, 0, 0);
    long snapshotLsn = SnapshotFiles.highestLsn(disk);
    if (snapshotLsn > label.snapshotLsn()
        && !Author.isSnapshot(disk, snapshotLsn, () -> Author.of(log))) {
      snapshotLsn = label.snapshotLsn();
    }
    boolean mayBeInstalling =
        names.stream().anyMatch(SnapshotName::isTemporary) && ReplicaDirectory.holdsTerms(disk);
    boolean ofStore =
        snapshotLsn > 0 || mayBeInstalling || names.contains(ReplicaDirectory.STORE_MARK);
    if (snapshotLsn < label.snapshotLsn() || (ofStore && snapshotLsn + 1 < log.firstLsn())) {
      throw new CorruptSnapshotException(
          SnapshotName.of(Math.max(label.snapshotLsn(), log.firstLsn() - 1)),
          0,
          "the snapshot is missing from directory="
              + disk
              + (mayBeInstalling ? "; open the replica once, so that it installs its copy" : ""));
    }
    if (snapshotLsn > 0) {
      try (OpenSnapshot snapshot = new SnapshotFiles(disk).open(snapshotLsn)) {
        snapshot.check();
      }
    }
    if (snapshotLsn <= log.lastLsn()) {
      return new StoredBackup(disk, log, label, log.firstLsn(), log.lastLsn(), snapshotLsn);
    } else if (!label.updating()) {
      throw endsBefore(snapshotLsn, log.lastLsn(), disk);
    }
    return new StoredBackup(disk, log, label, snapshotLsn + 1, snapshotLsn, snapshotLsn);
  }

  private static CorruptLogException endsBefore(long lsn, long lastLsn, Disk disk) {
    return new CorruptLogException(
        disk.toString(), 0, lastLsn + 1, "records are missing: the backup reached lsn=" + lsn);
  }

  /** Whether the directory was opened as a log or store, and written to. */
  boolean wasAppendedTo() {
    return !label.updating() && lastLsn > label.lastLsn();
  }

  /** The last LSN to restore: records that an interrupted update has added are left out. */
  long completeLsn() throws IOException {
    if (lastLsn < label.lastLsn()) {
      throw endsBefore(label.lastLsn(), lastLsn, disk);
    } else if (wasAppendedTo()) {
      throw new IOException(
          "directory=%s was written to after its backup at lsn=%s; to copy it as it is, delete its file %s"
              .formatted(disk, label.lastLsn(), BackupLabel.NAME));
    }
    return promisedLsn();
  }

  long promisedLsn() {
    return Math.max(label.lastLsn(), Math.max(snapshotLsn, firstLsn - 1));
  }

  /**
   * The last record that an update keeps. It copies again those that an interrupted update has
   * added, if the source still can, because the source was free to replace them.
   *
   * @param ofLog whether records are worth more than a snapshot in their place
   */
  long continuesAfter(BackupSource.State source, boolean ofLog) {

    boolean bySnapshot =
        label.isOf(source.id())
            && source.snapshotLsn() > promisedLsn()
            && !(ofLog && source.firstLsn() <= lastLsn + 1);
    boolean supplied = source.firstLsn() <= promisedLsn() + 1 || bySnapshot;
    return endsWithAdded() && supplied ? Math.min(lastLsn, promisedLsn()) : lastLsn;
  }

  /** Whether an interrupted update, and no user, has appended the last record. */
  boolean endsWithAdded() {
    return label.updating() && label.state() != 0 && label.state() == log.originOf(lastLsn);
  }
}
