package org.ackmark.wal.store;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.ackmark.wal.Wal;
import org.ackmark.wal.directory.BoundedMark;
import org.ackmark.wal.directory.ReplicaDirectory;
import org.ackmark.wal.directory.UnfinishedCopy;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.PosixDisk;

/**
 * Backs up a live log or store, and restores it. A backup is a directory with an ordinary log or
 * store that has the LSNs of its source, and with a label that says where the last update ended.
 *
 * <p>Every method blocks on disk I/O, and an interrupt does not end it. Its result is durable on
 * return. It locks the backup and the target, and throws a {@link
 * org.ackmark.wal.io.LogLockedException} if one of them is in use, as the source's own directory
 * is. Any number of restores and checks may read one backup at once.
 *
 * <p>If the source's directory or its files are closed to the group or to other users, each file of
 * the copy is closed to them before it is written. So is the target's directory, unless it has
 * another owner. The call fails on a file system that refuses these modes.
 *
 * <p>An update leaves one empty file in the directory of a single log, so that the log remembers
 * the origin of the backup's last record. The previous one is deleted only after the label has the
 * new LSN. If it can't be created, the update succeeds without it.
 *
 * <p>A crash, a full disk or another failure leaves one of these states. In each of them, the call
 * can be repeated.
 *
 * <table>
 *   <caption>Crash points</caption>
 *   <tr><th>call<th>last durable step<th>restoring the directory gives<th>opening it gives
 *   <tr><td>first update, restore<td>none<td>a refusal<td>a new log, as in any empty directory
 *   <tr><td><td>the mark {@code *.unfinished}; then snapshot, records, and label or {@link Finish}
 *       <td>a refusal<td>a refusal
 *   <tr><td><td>the mark is removed<td>the whole copy<td>the whole copy
 *   <tr><td>later update<td>the log is opened, then the label says "updating", and up to which record<td>the old backup<td>the old backup
 *   <tr><td><td>a new snapshot within the old records<td>the old state<td>the old state
 *   <tr><td><td>a new snapshot beyond the old records<td>that snapshot, which is newer than the old
 *       backup<td>as a store, a refusal until the old records are discarded; then that snapshot
 *   <tr><td><td>some new records<td>as before this step<td>also those records
 *   <tr><td><td>of a log that continues the backup: all new records, and only then a new snapshot
 *       <td>all old records, and the new ones up to that snapshot<td>all records
 *   <tr><td><td>the label has the new LSN<td>the new backup<td>the new backup
 * </table>
 */
public final class Backup {
  private Backup() {}

  /**
   * What a restore has copied.
   *
   * @param firstLsn the log's low-water mark
   * @param lastLsn LSN of the last record; {@code firstLsn - 1} when there is none
   * @param snapshotLsn 0 when there is no snapshot
   * @param digest 64 bits of a hash of the LSNs, the records and the snapshot; it does not depend
   *     on how the records are spread over files
   */
  public record Contents(long firstLsn, long lastLsn, long snapshotLsn, long digest) {}

  /** The last step of a restore, with which a replicated log makes the target a replica's. */
  @FunctionalInterface
  public interface Finish {
    /**
     * Called when the contents are durable in the target, which is still locked and can't be
     * opened. May write files whose names begin with {@code terms}, and must make them durable.
     *
     * @throws IOException to leave the restore unfinished
     */
    void run(Contents contents) throws IOException;
  }

  /**
   * A {@link Wal} whose identity and origins do not depend on its directory, such as a replicated
   * log. A backup recognises any other log by the ID in its segment files.
   */
  public interface Identified {
    /** Returns an ID that no other log has, and that a restore does not keep. */
    UUID logId();

    /**
     * Throws if records may have been acknowledged elsewhere that this log lacks. Does not block.
     */
    void requireCurrent() throws IOException;

    /**
     * Asks the log to check the snapshot in its directory soon, because a backup may have met
     * damage in it. Does not block. By default it does nothing.
     */
    default void suspectSnapshot() {}
  }

  /**
   * Backs up a live log: fully into an empty directory, and incrementally into an earlier backup.
   * First syncs the source, so the backup holds every record that was acknowledged before the call.
   * Other threads may append, take snapshots and discard records meanwhile. Records that the source
   * has discarded stay in the backup. If the log's {@linkplain Wal#directory directory} holds a
   * store's snapshot, the backup gets it beside its records. Only if the store has discarded
   * records that the backup lacks does the snapshot replace them.
   *
   * <p>If the source's ID and the {@linkplain Wal#originOf origin} of the backup's last record show
   * that the backup is a prefix, the update reads little more than it adds; {@link #check} finds
   * damage in the rest. Otherwise every record that both hold is compared, and there must be at
   * least one. A difference in records that such a source has discarded is not detected.
   *
   * @return the LSN of the backup's last record
   * @throws BackupMismatchException when the target can't be shown to be a prefix of the source, is
   *     damaged in a part that is read, or holds something else; it is then unchanged
   * @throws org.ackmark.wal.CorruptLogException when the source is damaged
   * @throws CorruptSnapshotException when a snapshot that the source needs is damaged or missing
   * @throws IllegalArgumentException when the source holds records only in memory
   * @throws IOException when the source can't be synced or read, or the target can't be written
   */
  public static long update(Wal source, Disk target) throws IOException {
    return BackupUpdate.run(BackupSource.of(source), target);
  }

  /** Like {@link #update(Wal, Disk)}. Creates the directory if it is missing. */
  public static long update(Wal source, Path target) throws IOException {
    return update(source, forBackup(target));
  }

  /**
   * Backs up a live store: its newest snapshot and the records after it, with every write that was
   * visible before the call. Copies only what the target lacks, and discards there what the
   * snapshot replaces; it checks the whole backup before that. Writes and snapshots go on
   * meanwhile.
   *
   * <p>The backup is recognised as for a log. If the store has discarded all that could be
   * compared, its state replaces the backup, provided that its log has the same ID as at the last
   * update, and gives the backup's last record the same origin. If that origin is unknown, the
   * store must still have each key as the backup has it.
   *
   * @return the LSN of the backup's last write
   * @throws BackupMismatchException when the target can't be shown to be an earlier state of the
   *     source, is damaged, or holds something else; it is then unchanged
   * @throws CorruptSnapshotException when the source's snapshot is damaged
   * @throws UnsupportedOperationException when the store's log can never sync
   * @throws IOException as for a log
   */
  public static long update(LogStore source, Disk target) throws IOException {
    return BackupUpdate.run(source.backupSource(), target);
  }

  /** Like {@link #update(LogStore, Disk)}. Creates the directory if it is missing. */
  public static long update(LogStore source, Path target) throws IOException {
    return update(source, forBackup(target));
  }

  /**
   * Reads a whole backup, and throws what {@link #restore} would throw because of it. The backup
   * does not change. It can't tell whether the backup of a log should have had a store's snapshot.
   *
   * @return the LSN of the last record that a restore would give
   */
  public static long check(Disk backup) throws IOException {
    requireFiles(backup);
    try (Closeable _ = backup.lockShared()) {
      return restorable(backup).completeLsn();
    }
  }

  /** Like {@link #check(Disk)}. The backup may be write-protected. */
  public static long check(Path backup) throws IOException {
    return check(new BackupDirectory(backup));
  }

  /** Locking would leave a file in a directory that is not ours. */
  private static void requireFiles(Disk backup) throws IOException {
    if (backup.list().stream().noneMatch(CopyTarget::isOfLogOrStore)) {
      throw noBackup(backup);
    }
  }

  private static StoredBackup restorable(Disk backup) throws IOException {
    StoredBackup stored = StoredBackup.read(backup);
    if (stored.completeLsn() == 0 && !backup.list().contains(BackupLabel.NAME)) {
      throw noBackup(backup); // opening the wrong directory leaves such a log
    }
    return stored;
  }

  /**
   * Checks a backup, and copies its records and its snapshot into an empty directory. The result is
   * a new log or store with the same LSNs. The backup does not change.
   *
   * <p>The directory of any closed log, store or replica can serve as the backup. Nothing there
   * shows whether it is complete, and a replica may hold records that were never acknowledged.
   *
   * @param target empty, or left by a restore that did not finish
   * @throws org.ackmark.wal.CorruptLogException when records of the backup are damaged or missing
   * @throws CorruptSnapshotException when its snapshot is damaged or missing
   * @throws IOException when the target is not empty; when the backup is empty, was written to, or
   *     its first update did not finish; or when reading or writing fails. Only in the last case
   *     has the target changed
   */
  public static Contents restore(Disk backup, Disk target) throws IOException {
    return restore(backup, target, _ -> {});
  }

  /**
   * Like {@link #restore(Disk, Disk)}. Creates the target if it is missing. The backup may be
   * write-protected.
   */
  public static Contents restore(Path backup, Path target) throws IOException {
    Disk from = new BackupDirectory(backup);
    Disk to = new PosixDisk(target);
    Optional<String> subdirectory = subdirectory(target);
    if (subdirectory.isPresent()) {
      throw notEmpty(to, subdirectory.get());
    }
    return restore(from, to);
  }

  /**
   * Like {@link #restore(Disk, Disk)}, but the restore is unfinished until {@code finish} returns.
   */
  public static Contents restore(Disk backup, Disk target, Finish finish) throws IOException {
    requireFiles(backup);
    try (CopyTarget to =
            CopyTarget.lock(target, UnfinishedCopy.RESTORE, names -> requireEmpty(target, names));
        Closeable _ = backup.lockShared()) {
      StoredBackup from = restorable(backup);
      to.admitOnly(Readers.of(backup));
      to.beginAnew();
      Contents contents = copy(from, from.completeLsn(), to);
      finish.run(contents);
      to.confine(UnfinishedCopy.RESTORE);
      to.removeMark();
      return contents;
    }
  }

  private static Contents copy(StoredBackup from, long lastLsn, CopyTarget to) throws IOException {
    Digest digest = new Digest().add(from.firstLsn()).add(lastLsn).add(from.snapshotLsn());
    to.reach(from.firstLsn() - 1);
    from.log()
        .replay(
            from.firstLsn(),
            lastLsn,
            (lsn, record) -> {
              digest.add(record.remaining()).add(record);
              to.append(lsn, record);
            });
    to.closeLog(from.firstLsn());
    if (from.snapshotLsn() > 0) {
      try (OpenSnapshot snapshot = new SnapshotFiles(from.disk()).open(from.snapshotLsn())) {
        snapshot.addTo(digest);
        snapshot.copyTo(to.disk());
      }
    }
    if (from.snapshotLsn() > 0 || Author.of(from.log()) == Author.STORE) {
      BoundedMark.set(to.disk(), true); // the backup still has the records
    }
    return new Contents(from.firstLsn(), lastLsn, from.snapshotLsn(), digest.finish());
  }

  private static void requireEmpty(Disk target, List<String> names) throws IOException {
    boolean unfinished = names.contains(UnfinishedCopy.RESTORE);
    for (String name : names) {
      boolean ours =
          CopyTarget.isOfLogOrStore(name)
              || name.startsWith(ReplicaDirectory.TERMS)
              || name.equals(BoundedMark.NAME)
              || name.equals(UnfinishedCopy.RESTORE);
      if (!unfinished || !ours) {
        throw notEmpty(target, name);
      }
    }
  }

  private static IOException notEmpty(Disk target, String name) {
    return new IOException(
        "directory=" + target + " holds file=" + name + "; restore into an empty directory");
  }

  private static IOException noBackup(Disk backup) {
    return new IOException("directory=" + backup + " holds no backup");
  }

  private static Disk forBackup(Path target) throws IOException {
    Disk disk = new PosixDisk(target);
    Optional<String> subdirectory = subdirectory(target);
    if (subdirectory.isPresent() && !disk.list().contains(BackupLabel.NAME)) {
      throw BackupUpdate.mismatch(disk, "file=" + subdirectory.get() + " is no part of a backup");
    }
    return disk;
  }

  /** A {@link Disk} lists only files. The root of a new file system counts as empty. */
  private static Optional<String> subdirectory(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries
          .filter(Files::isDirectory)
          .map(entry -> entry.getFileName().toString())
          .filter(name -> !name.equals("lost+found"))
          .findAny();
    }
  }
}
