package org.ackmark.wal.store;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.wal.CorruptLogException;
import org.ackmark.wal.Wal;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.ReplicaDirectory;
import org.ackmark.wal.io.UnfinishedCopy;
import org.ackmark.wal.store.BackupSource.State;

/**
 * One update of a backup. It writes nothing until it has shown that the backup is a prefix of the
 * source. {@link Backup} lists the crash points. Not thread-safe; single use.
 */
final class BackupUpdate {
  private final CopyTarget target;
  private final Wal log;
  private final boolean keepsRecords; // the caller has passed a log, not its store
  private final List<Readers> readers = new ArrayList<>();
  private StoredBackup old; // null in the first backup
  private Overlap overlap; // null until the backup has been read whole
  private long oldLsn; // the backup's last record that stays
  private long checkedOrigin; // the source's, of the label's last record, before any comparison
  private boolean begun;

  private BackupUpdate(CopyTarget target, BackupSource source) throws IOException {
    this.target = target;
    this.log = source.log();
    this.keepsRecords = !source.ofStore();
    for (Optional<Disk> directory : List.of(source.directory(), log.directory())) {
      if (directory.isPresent()) { // a store may keep its log elsewhere
        readers.add(Readers.of(directory.get()));
      }
    }
  }

  /** Updates a directory that is empty or holds a backup; returns the backup's last LSN. */
  static long run(BackupSource source, Disk disk) throws IOException {
    try (CopyTarget target =
        CopyTarget.lock(disk, UnfinishedCopy.BACKUP, names -> requireBackup(disk, names))) {
      BackupUpdate update = new BackupUpdate(target, source);
      List<String> names = CopyTarget.names(disk);
      if (!names.isEmpty() && !names.contains(UnfinishedCopy.BACKUP)) {
        update.readOld(() -> StoredBackup.skim(disk));
      }
      return source.read(update::copy);
    }
  }

  /** Runs a step that reads the backup, whose exceptions name only the damaged file. */
  private <T> T reading(ScopedValue.CallableOp<T, IOException> step) throws IOException {
    try {
      return step.call();
    } catch (CorruptLogException | CorruptSnapshotException e) {
      throw mismatch("it is damaged: " + e.getMessage());
    }
  }

  private void readOld(ScopedValue.CallableOp<StoredBackup, IOException> step) throws IOException {
    old = reading(step);
    if (old.wasAppendedTo()) {
      throw mismatch("it was written to after its backup at lsn=" + old.label().lastLsn());
    }
    overlap = old.log() == null ? null : new Overlap(old);
  }

  private static void requireBackup(Disk disk, List<String> names) throws IOException {
    if (ReplicaDirectory.holdsTerms(disk)) {
      throw mismatch(disk, "it is a replica's directory");
    }
    // Other files may lie beside a finished backup, where nothing deletes them.
    boolean finished = names.contains(BackupLabel.NAME) && !names.contains(UnfinishedCopy.BACKUP);
    for (String name : names) {
      boolean ours =
          CopyTarget.isOfLogOrStore(name)
              || List.of(BackupLabel.NAME, BackupLabel.TEMPORARY, UnfinishedCopy.BACKUP)
                  .contains(name);
      if (!ours && !finished) {
        throw mismatch(disk, "file=" + name + " is no part of a backup");
      }
    }
  }

  /** Takes one replay to compare and to copy, so that no truncation comes between them. */
  private void copy(State found) throws IOException {
    State now = continuesWholeLog(found) ? found.withoutSnapshot() : found;
    long origin = log.originOf(now.lastLsn());
    if (old != null) {
      oldLsn = old.continuesAfter(now);
    } else if (!now.ofStore()) {
      oldLsn = now.firstLsn() - 1;
    }
    long comparedLsn = old == null ? Long.MAX_VALUE : requirePrefix(now);
    long heldLsn = Math.max(oldLsn, now.snapshotLsn());
    if (heldLsn + 1 < now.firstLsn()) {
      throw old == null
          ? SnapshotFiles.missing(now.firstLsn())
          : nothingInCommon(now, "it has discarded records that the backup lacks");
    }
    long visitedLsn =
        log.replay(
            Math.min(comparedLsn, heldLsn + 1),
            now.lastLsn(),
            (lsn, record) -> {
              if (lsn > heldLsn) {
                begin(now, heldLsn); // in the replay, which keeps the records after the snapshot
                target.append(lsn, record);
              } else if (lsn <= oldLsn && !overlap.matches(lsn, record)) {
                throw mismatch("its record at lsn=" + lsn + " differs from the source's");
              }
            });
    long originNow = log.originOf(now.lastLsn());
    if (visitedLsn < now.lastLsn() || (originNow != 0 && originNow != origin)) {
      throw new IOException(
          "the source was truncated below lsn=" + now.lastLsn() + " during the backup");
    }
    begin(now, heldLsn); // if there was no new record
    finish(now, origin);
  }

  /** Such a backup needs no snapshot, and its owner may rely on records that one would replace. */
  private boolean continuesWholeLog(State now) throws IOException {
    return keepsRecords
        && old != null
        && old.snapshotLsn() == 0
        && old.firstLsn() == 1
        && old.label().lastLsn() >= now.firstLsn();
  }

  /**
   * Refuses a backup that is no earlier state of the source, as far as that shows without records.
   *
   * @return the first record that must still be compared; {@link Long#MAX_VALUE} for none
   */
  private long requirePrefix(State now) throws IOException {
    BackupLabel label = old.label();
    boolean sameLog = label.isOf(now.id());
    if (old.snapshotLsn() > 0 && !now.ofStore() && !sameLog) {
      throw mismatch("it holds a store, and the source is a log");
    } else if (oldLsn > now.lastLsn()) {
      throw mismatch("it reaches lsn=" + oldLsn + ", and the source only lsn=" + now.lastLsn());
    } else if (now.ofStore() && old.firstLsn() > newestSnapshotLsn(now) + 1) {
      throw mismatch("it holds a log that starts at lsn=" + old.firstLsn() + ", and no store");
    }
    checkedOrigin = log.originOf(label.lastLsn());
    long origin = sameLog && label.origin() != 0 ? checkedOrigin : 0;
    boolean replaced = origin != 0 && origin != label.origin();
    boolean proven = origin != 0 && !replaced && oldLsn <= label.lastLsn();
    // A new snapshot discards records, which takes a log that knows all its segments.
    if (overlap == null && (!proven || now.snapshotLsn() > label.snapshotLsn())) {
      readOld(() -> StoredBackup.read(target.disk()));
    }
    if (proven) {
      return Long.MAX_VALUE;
    }
    long fromLsn = Math.max(now.firstLsn(), old.firstLsn());
    boolean sameStart =
        old.snapshotLsn() == 0 ? now.firstLsn() <= old.firstLsn() : isSameSnapshot(now);
    // The source's snapshot then stands for all of the backup, so no two histories can mix. Only
    // another leader of a replicated log has a reason for an older snapshot than the backup's.
    long coveredLsn = log instanceof Backup.Identified ? newestSnapshotLsn(now) : now.snapshotLsn();
    boolean superseded = (sameLog && coveredLsn >= oldLsn) || oldLsn == 0;
    if (replaced && !sameStart && oldLsn > 0) {
      throw mismatch("the source has replaced its record at lsn=" + label.lastLsn());
    } else if (fromLsn > oldLsn && !sameStart && !superseded) {
      throw nothingInCommon(now, "it may be another log or store, or a restored one");
    }
    return fromLsn <= oldLsn ? fromLsn : Long.MAX_VALUE;
  }

  private long newestSnapshotLsn(State now) {
    return Math.max(now.snapshotLsn(), old == null ? 0 : old.snapshotLsn());
  }

  /** Throws if both have a snapshot of the same LSN, and these differ. */
  private boolean isSameSnapshot(State now) throws IOException {
    long lsn = now.snapshotLsn();
    if (lsn != old.snapshotLsn()) {
      return false;
    }
    try (OpenSnapshot held = new SnapshotFiles(target.disk()).open(lsn)) {
      if (held.addTo(new Digest()).finish() != now.snapshot().addTo(new Digest()).finish()) {
        now.snapshot().check();
        throw mismatch("its snapshot at lsn=" + lsn + " differs from the source's");
      }
    }
    return true;
  }

  /** Takes every step that comes before the record after {@code heldLsn}, once. */
  private void begin(State now, long heldLsn) throws IOException {
    if (begun) {
      return;
    }
    // A snapshot that only an interrupted update has named is written again: its sync may have
    // failed.
    long snapshotLsn = newestSnapshotLsn(now);
    boolean isNew = snapshotLsn > (old == null ? 0 : old.label().snapshotLsn());
    boolean copies = isNew && snapshotLsn == now.snapshotLsn();
    if (copies) {
      now.snapshot().check();
    }
    begun = true;
    confine();
    if (old == null) {
      target.beginAnew();
    } else {
      long ownOrigin = reading(() -> target.continueAfter(oldLsn, old));
      old.label().updating(now.id(), checkedOrigin, ownOrigin).store(target.disk());
    }
    if (copies) {
      now.snapshot().copyTo(target.disk());
    } else if (isNew) {
      new SnapshotFiles(target.disk()).rewrite(snapshotLsn);
    }
    target.reach(heldLsn);
  }

  private void finish(State now, long origin) throws IOException {
    long snapshotLsn = newestSnapshotLsn(now);
    long firstLsn = target.closeLog(snapshotLsn + 1);
    new SnapshotFiles(target.disk()).deleteOlder(snapshotLsn);
    long files = StoredBackup.digestOfFiles(target.disk());
    new BackupLabel(false, now.lastLsn(), snapshotLsn, now.id(), origin, firstLsn, files)
        .store(target.disk());
    confine();
    if (old == null) {
      target.removeMark();
    }
  }

  private void confine() throws IOException {
    for (Readers allowed : readers) {
      allowed.confine(target.disk());
    }
  }

  private BackupMismatchException nothingInCommon(State now, String hint) {
    return mismatch(
        "it ends at lsn=%s and the source starts at lsn=%s, so they have no record to compare (%s)"
            .formatted(oldLsn, now.firstLsn(), hint));
  }

  private BackupMismatchException mismatch(String reason) {
    return mismatch(target.disk(), reason);
  }

  static BackupMismatchException mismatch(Object directory, String reason) {
    return new BackupMismatchException(
        "directory=%s can't be continued as a backup of this source: %s. It is unchanged; back up into a new directory"
            .formatted(directory, reason));
  }
}
