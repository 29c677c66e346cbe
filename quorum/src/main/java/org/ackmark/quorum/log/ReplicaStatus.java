package org.ackmark.quorum.log;

import org.ackmark.wal.Level;

/**
 * The terms and log positions that a replica reports to the leader. Reports may arrive out of
 * order. If two reports have the same restart count ({@code opening}) and the same {@code adopted}
 * term, the report with the higher LSNs is newer.
 *
 * @param promised the highest term that the replica has accepted; it refuses requests with lower
 *     terms
 * @param adopted the latest term in which the replica caught up with all records that the leader
 *     had at the start of the term
 * @param opening how often the replica has been opened; records reported before the latest restart
 *     may be lost
 * @param firstLsn the replica's low-water mark
 * @param receivedLsn the last record that the replica has and shares with the leader
 * @param snapshotLsn the newest snapshot that the replica keeps in place of records; 0 for none
 */
record ReplicaStatus(
    Term promised,
    Term adopted,
    long opening,
    long firstLsn,
    long receivedLsn,
    long writtenLsn,
    long durableLsn,
    long snapshotLsn) {
  static final ReplicaStatus UNKNOWN = new ReplicaStatus(Term.NONE, Term.NONE, 0, 1, 0, 0, 0, 0);

  long lsnAt(Level level) {
    return switch (level) {
      case RECEIVED -> receivedLsn;
      case WRITTEN -> writtenLsn;
      case SYNCED -> durableLsn;
    };
  }

  ReplicaStatus sharingUpTo(long lsn) {
    return new ReplicaStatus(
        promised,
        adopted,
        opening,
        firstLsn,
        Math.min(lsn, receivedLsn),
        Math.min(lsn, writtenLsn),
        Math.min(lsn, durableLsn),
        snapshotLsn);
  }

  /** Returns the later of the two reports, whatever the order in which they arrived. */
  ReplicaStatus laterOf(ReplicaStatus other) {
    int byOpening = Long.compare(opening, other.opening);
    int byTerm = adopted.compareTo(other.adopted);
    if (byOpening != 0 || byTerm != 0) {
      return byOpening > 0 || byOpening == 0 && byTerm > 0 ? this : other;
    }
    return new ReplicaStatus(
        promised.isAbove(other.promised) ? promised : other.promised,
        adopted,
        opening,
        Math.max(firstLsn, other.firstLsn),
        Math.max(receivedLsn, other.receivedLsn),
        Math.max(writtenLsn, other.writtenLsn),
        Math.max(durableLsn, other.durableLsn),
        Math.max(snapshotLsn, other.snapshotLsn));
  }
}
