package org.ackmark.quorum.log;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.ackmark.quorum.log.Rules.Guard;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.CorruptLogException;
import org.ackmark.wal.Wal;
import org.ackmark.wal.directory.SnapshotCopies;
import org.ackmark.wal.format.SegmentName;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.store.Backup;

/** Gives a directory its first term file, and checks the file when a replica opens. */
final class ReplicaFiles {
  /** All restored records are of this term; the backup's digest tells restored logs apart. */
  private static final Term RESTORED = new Term(1, 0);

  private ReplicaFiles() {}

  /**
   * Returns what the directory has stored, with a new directory ID if it has none yet. Changes
   * nothing.
   *
   * @param hadSegment before the log was opened, which creates one if all were removed
   */
  static TermFile.Content load(
      Disk disk, Wal log, boolean hadSegment, boolean snapshots, Rules rules) throws IOException {
    Optional<TermFile.Content> stored = new TermFile(disk).load();
    if (stored.isEmpty() && log.appendedLsn() > 0) {
      throw new CorruptLogException(
          TermFile.NAME,
          0,
          log.appendedLsn(),
          "the file of leader terms is missing from directory="
              + disk
              + ", although the log holds records, so it is damaged or not a replica's directory:"
              + " replace a damaged replica with"
              + " Replica.prepareReplacement, or make a new log from a backup with"
              + " Replica.restore");
    }
    Membership membership =
        stored.map(TermFile.Content::membership).orElse(Membership.unbound(0, LogIdentity.CREATED));
    if (rules.guards(Guard.OTHER_SNAPSHOT_SETTING)) {
      requireSetting(disk, log, membership.log(), snapshots);
    }
    if (membership.log().established() && !hadSegment && holdsSegment(disk)) {
      membership = membership.emptied();
    }
    return new TermFile.Content(
        stored.map(TermFile.Content::terms).orElse(TermState.NEW),
        membership.directory() != 0
            ? membership
            : Membership.unbound(rules.randomId(), membership.origin()));
  }

  private static void requireSetting(Disk disk, Wal records, LogIdentity log, boolean snapshots)
      throws IOException {
    if (log.id() != 0 && log.snapshots() != snapshots) {
      throw new IllegalArgumentException(
          "snapshots=%s: the log in directory=%s was created with snapshots=%s, which can't change"
              .formatted(snapshots, disk, log.snapshots()));
    }
    if (log.id() == 0 && !snapshots && holdsSnapshot(disk, records)) {
      throw new IllegalArgumentException(
          "snapshots=false: directory=" + disk + " holds the snapshot of a store");
    }
  }

  static boolean holdsSegment(Disk disk) throws IOException {
    return disk.list().stream().anyMatch(name -> SegmentName.segmentNumber(name).isPresent());
  }

  static boolean holdsSnapshot(Disk disk, Wal log) throws IOException {
    return !SnapshotCopies.in(disk).lsns(log).isEmpty();
  }

  static void prepareReplacement(Disk disk, NodeId lost, Rules rules) throws IOException {
    try (Closeable _ = disk.lock()) {
      Optional<TermFile.Content> stored = new TermFile(disk).load();
      if (stored.isPresent() ? !isUnused(stored.get()) : holdsFiles(disk)) {
        throw new IllegalArgumentException(
            "directory=" + disk + " is not empty; only an empty one can replace that of " + lost);
      }
      Membership membership = Membership.unbound(rules.randomId(), LogIdentity.CREATED);
      new TermFile(disk).store(TermState.NEW, membership.replacing(lost));
    }
  }

  /** A replica that was refused for being empty has left files, but no leader has changed them. */
  private static boolean isUnused(TermFile.Content content) {
    return content.membership().log().id() == 0 && content.terms().runs().isEmpty();
  }

  private static boolean holdsFiles(Disk disk) throws IOException {
    return disk.list().stream()
        .anyMatch(name -> !name.equals("LOCK") && !name.startsWith(TermFile.NAME));
  }

  /** Makes restored records those of a replica that belongs to no log yet. */
  static void markRestored(Disk disk, Backup.Contents restored) throws IOException {
    long origin = restored.digest() | Long.MIN_VALUE; // differs from the origins that are no backup
    new TermFile(disk)
        .store(
            TermState.NEW
                .withPromised(RESTORED)
                .withAdopted(RESTORED, List.of(new TermRun(RESTORED, 1))),
            Membership.unbound(Rules.CORRECT.randomId(), origin)
                .committedUpTo(new Position(RESTORED, restored.lastLsn())));
  }
}
