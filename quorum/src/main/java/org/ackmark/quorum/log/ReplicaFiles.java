package org.ackmark.quorum.log;

import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.ackmark.quorum.log.Rules.Guard;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.CorruptLogException;
import org.ackmark.wal.Wal;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.store.Backup;
import org.ackmark.wal.store.SnapshotCopies;

/** Gives a directory its first term file, and checks the file when a replica opens. */
final class ReplicaFiles {
  /** All restored records are of this term; the backup's digest tells restored logs apart. */
  private static final Term RESTORED = new Term(1, 0);

  private ReplicaFiles() {}

  /**
   * Returns what the directory has stored, with a new directory ID if it has none yet. Changes
   * nothing.
   */
  static TermFile.Content load(Disk disk, Wal log, boolean snapshots, Rules rules)
      throws IOException {
    Optional<TermFile.Content> stored = new TermFile(disk).load();
    if (stored.isEmpty() && log.appendedLsn() > 0) {
      throw new CorruptLogException(
          TermFile.NAME,
          0,
          log.appendedLsn(),
          "the file of leader terms is missing from directory="
              + disk
              + ", although the log holds records: this is not a replica's directory;"
              + " Replica.restore makes one from a backup");
    }
    Membership membership =
        stored.map(TermFile.Content::membership).orElse(Membership.unbound(0, LogIdentity.CREATED));
    if (rules.guards(Guard.OTHER_SNAPSHOT_SETTING)) {
      requireSetting(disk, membership.log(), snapshots);
    }
    return new TermFile.Content(
        stored.map(TermFile.Content::terms).orElse(TermState.NEW),
        membership.directory() != 0
            ? membership
            : Membership.unbound(rules.randomId(), membership.origin()));
  }

  private static void requireSetting(Disk disk, LogIdentity log, boolean snapshots)
      throws IOException {
    if (log.id() != 0 && log.snapshots() != snapshots) {
      throw new IllegalArgumentException(
          "snapshots=%s: the log in directory=%s was created with snapshots=%s, which can't change"
              .formatted(snapshots, disk, log.snapshots()));
    }
    if (log.id() == 0 && !snapshots && holdsSnapshot(disk)) {
      throw new IllegalArgumentException(
          "snapshots=false: directory=" + disk + " holds the snapshot of a store");
    }
  }

  static boolean holdsSnapshot(Disk disk) throws IOException {
    return new SnapshotCopies(disk).newestLsn() > 0;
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
