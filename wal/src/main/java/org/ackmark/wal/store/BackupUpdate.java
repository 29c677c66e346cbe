package org.ackmark.wal.store;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ackmark.wal.CorruptLogException;
import org.ackmark.wal.Wal;
import org.ackmark.wal.directory.ReplicaDirectory;
import org.ackmark.wal.directory.UnfinishedCopy;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.segment.StoredLog;
import org.ackmark.wal.store.BackupSource.State;

/**
 * One update of a backup. It writes nothing until it has shown that the backup is a prefix of the
 * source. {@link Backup} lists the crash points. Not thread-safe; single use.
 */
final class BackupUpdate {
  private final CopyTarget target;
  private final BackupSource source;
  private final Wal log;
  private final Optional<Disk> logDirectory;
  private StoredBackup old; // null in the first backup
  private Overlap overlap; // null until the backup has been read whole
  private long oldLsn; // the backup's last record that stays
  private long checkedOrigin; // the source's, of the label's last record, before any comparison
  private long goalOrigin; // likewise, of the source's last record
  private boolean keepsRecords; // the caller has passed a log, which continues the backup
  private long durableSnapshotLsn; // of the backup
  private boolean begun;

  private BackupUpdate(CopyTarget target, BackupSource source) throws IOException {
    this.target = target;
    this.source = source;
    this.log = source.log();
    this.logDirectory = log.directory().or(source::directory);
    for (Optional<Disk> directory : List.of(source.directory(), logDirectory)) {
      if (directory.isPresent()) { // a store may keep its log elsewhere
        target.admitOnly(Readers.of(directory.get()));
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
    boolean ofLog = source.store().isEmpty();
    oldLsn = old == null ? requireWhole(found) : old.continuesAfter(found, ofLog);
    keepsRecords = ofLog && found.firstLsn() <= oldLsn + 1;
    State now = keepsRecords && holdsEveryRecord() ? found.withoutSnapshot() : found;
    goalOrigin = source.originOf(now.lastLsn());
    long comparedLsn = old == null ? Long.MAX_VALUE : requirePrefix(now);
    long heldLsn = keepsRecords ? oldLsn : Math.max(oldLsn, now.snapshotLsn());
    if (heldLsn + 1 < now.firstLsn()) {
      throw nothingInCommon(now, "it has discarded records that the backup lacks");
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
    long originNow = source.originOf(now.lastLsn());
    if (visitedLsn < now.lastLsn() || (originNow != 0 && originNow != goalOrigin)) {
      throw new IOException(
          "the source was truncated below lsn=" + now.lastLsn() + " during the backup");
    }
    begin(now, heldLsn); // if there was no new record
    finish(now);
  }

  /**
   * Refuses a store that lacks its snapshot. Returns the LSN after which a first backup may begin.
   */
  private long requireWhole(State now) throws IOException {
    if (now.snapshotLsn() + 1 < now.firstLsn()) {
      Optional<Disk> directory = source.directory();
      if (now.ofStore()
          || (directory.isPresent()
              && directory.get().list().contains(ReplicaDirectory.STORE_MARK))) {
        throw SnapshotFiles.missing(now.firstLsn());
      } else if (directory.isEmpty() && Author.of(log) == Author.STORE) {
        throw new IOException(
            "the log is a store's, but its class hides the directory with the snapshot; back up the"
                + " LogStore, or let the class extend ForwardingWal");
      }
    }
    return now.firstLsn() - 1;
  }

  /** Such a backup needs no snapshot. */
  private boolean holdsEveryRecord() {
    return old != null && old.snapshotLsn() == 0 && old.firstLsn() == 1;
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
    checkedOrigin = source.originOf(label.lastLsn());
    long origin = sameLog && label.origin() != 0 ? checkedOrigin : 0;
    boolean replaced = origin != 0 && origin != label.origin();
    boolean continued = origin != 0 && !replaced;
    boolean proven = continued && oldLsn <= label.lastLsn();
    // Discarding records takes a checked snapshot, and a log that knows all its segments.
    boolean discards = !keepsRecords && newestSnapshotLsn(now) >= old.firstLsn();
    if (overlap == null && (!proven || discards)) {
      readOld(() -> StoredBackup.read(target.disk()));
    }
    if (proven) {
      return Long.MAX_VALUE;
    }
    long fromLsn = Math.max(now.firstLsn(), old.firstLsn());
    boolean sameStart =
        old.snapshotLsn() == 0 ? now.firstLsn() <= old.firstLsn() : isSameSnapshot(now);
    if (!sameStart && oldLsn > 0) {
      if (replaced) {
        throw mismatch("the source has replaced its record at lsn=" + label.lastLsn());
      } else if (fromLsn > oldLsn && !(sameLog && vouches(now, continued))) {
        throw nothingInCommon(now, doubt(now));
      }
    }
    return fromLsn <= oldLsn ? fromLsn : Long.MAX_VALUE;
  }

  /**
   * Whether the same log stands for all of the backup, without a record to compare. The ID alone
   * does not show that, because an older copy of the source has it too.
   */
  private boolean vouches(State now, boolean continued) throws IOException {
    BackupLabel.Attempt attempt = old.label().attempt();
    boolean resumes =
        attempt.goalOrigin() != 0
            && oldLsn <= attempt.goalLsn()
            && source.originOf(attempt.goalLsn()) == attempt.goalOrigin();
    // Without that, what an interrupted update has added stays only if the label's origin reaches
    // it.
    boolean mayStay =
        resumes
            || oldLsn <= old.label().lastLsn()
            || (continued && source.originOf(oldLsn) == checkedOrigin);
    if (keepsRecords && oldLsn > old.promisedLsn()) {
      return mayStay && (old.endsWithAdded() || oldLsn <= attempt.keptLsn());
    }
    // Only another leader of a replicated log has a reason for an older snapshot than the backup's.
    long coveredLsn =
        mayStay && source.identified().isPresent() ? newestSnapshotLsn(now) : now.snapshotLsn();
    return coveredLsn >= oldLsn
        && (continued
            || resumes
            || old.label().lastLsn() == 0
            || (source.store().isPresent() && overlap.isAllIn(source.store().get())));
  }

  private String doubt(State now) {
    if (now.id().equals(BackupLabel.NO_ID)) {
      return "the log's class hides its ID; keep the backup's last record, or extend ForwardingWal";
    } else if (oldLsn > old.label().lastLsn()) {
      return "the last update was interrupted";
    }
    return old.label().isOf(now.id()) || old.label().sourceId().equals(BackupLabel.NO_ID)
        ? "after an upgrade or many restarts, nothing else tells the source from an older copy of"
            + " it; update backups more often, or let the LowWaterMark keep records until the"
            + " next update"
        : "it may be another log or store, or a restored one";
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
    durableSnapshotLsn = old == null ? 0 : old.label().snapshotLsn();
    if (now.snapshotLsn() > durableSnapshotLsn) {
      now.snapshot().check();
    }
    begun = true;
    if (old == null) {
      target.beginAnew();
    } else {
      reading(() -> {
        target.continueAfter(oldLsn, old);
        return null;
      });
      markUpdating(now, oldLsn);
      rememberOrigin(now.lastLsn(), old.label().lastLsn());
    }
    // After a crash, a snapshot beyond the last record would replace the records. So it waits for
    // them.
    storeSnapshot(now, keepsRecords && old != null ? old.snapshotLsn() : newestSnapshotLsn(now));
    if (target.reach(heldLsn) && old != null) {
      markUpdating(now, heldLsn); // the skip has changed the origin of the added records
    }
  }

  private void markUpdating(State now, long keptLsn) throws IOException {
    BackupLabel.Attempt attempt = new BackupLabel.Attempt(keptLsn, now.lastLsn(), goalOrigin);
    old.label()
        .updating(now.id(), checkedOrigin, target.nextOrigin(), attempt)
        .store(target.disk());
  }

  private void storeSnapshot(State now, long lsn) throws IOException {
    if (lsn <= durableSnapshotLsn) {
      return;
    }
    if (lsn == now.snapshotLsn()) {
      now.snapshot().copyTo(target.disk());
    } else { // only an interrupted update has named it, and that sync may have failed
      new SnapshotFiles(target.disk()).rewrite(lsn);
    }
    durableSnapshotLsn = lsn;
  }

  private void finish(State now) throws IOException {
    long snapshotLsn = newestSnapshotLsn(now);
    long firstLsn = target.closeLog(keepsRecords ? 1 : snapshotLsn + 1);
    storeSnapshot(now, snapshotLsn);
    new SnapshotFiles(target.disk()).deleteOlder(snapshotLsn);
    long files = StoredBackup.digestOfFiles(target.disk());

    new BackupLabel(false, now.lastLsn(), snapshotLsn, now.id(), goalOrigin, firstLsn, files)
        .store(target.disk());
    rememberOrigin(now.lastLsn(), now.lastLsn());
    target.confine(BackupLabel.NAME);
    if (old == null) {
      target.removeMark();
    }
  }

  /** Only for a single log: the origins of a replicated one are its terms. */
  private void rememberOrigin(long lsn, long keptLsn) throws IOException {
    UUID backupId = StoredLog.id(target.disk()).orElseThrow();
    try {
      if (logDirectory.isPresent() && !ReplicaDirectory.holdsTerms(logDirectory.get())) {
        StoredLog.rememberOrigin(logDirectory.get(), backupId, lsn, keptLsn);
      }
    } catch (IOException e) {
      // A full or failed source needs this backup most. At worst, a later update is refused.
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
