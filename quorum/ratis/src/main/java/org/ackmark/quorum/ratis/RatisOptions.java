package org.ackmark.quorum.ratis;

import java.time.Duration;

/**
 * The settings of one Apache Ratis replica; immutable.
 *
 * @param sync the sync mode of the replica's log; the replicas of a group may use different modes
 * @param segmentBytes size of a log segment, at least {@link RatisStore#MAX_RECORD_BYTES}
 * @param snapshotEvery number of log entries after which the state is saved and older entries are
 *     deleted; has no effect under {@link RatisSync#IN_MEMORY}
 * @param notesCommits whether Ratis writes an entry for each advance of the commit index, as it
 *     does by default. This entry is synced like any other, so a single commit costs two syncs on
 *     each replica instead of one. Its only benefit is that a restarted replica can recover the
 *     commit index from its own log
 * @param election time without a message from the leader after which a replica starts an election;
 *     the actual time varies up to twice this value. Must be longer than the delays that syncs and
 *     JVM pauses cause
 * @param trustedNetwork whether addresses other than loopback addresses are accepted
 */
public record RatisOptions(
    RatisSync sync,
    long segmentBytes,
    long snapshotEvery,
    boolean notesCommits,
    Duration election,
    boolean trustedNetwork) {
  /**
   * Syncs with {@link RatisSync#FORCED}, segments of 32 MiB, a snapshot every 200,000 entries,
   * elections after 500 ms, loopback addresses only.
   */
  public static final RatisOptions DEFAULTS =
      new RatisOptions(RatisSync.FORCED, 32 << 20, 200_000, true, Duration.ofMillis(500), false);

  /** Validates the arguments. */
  public RatisOptions {
    if (segmentBytes < RatisStore.MAX_RECORD_BYTES || snapshotEvery < 1) {
      throw new IllegalArgumentException(
          "segmentBytes=" + segmentBytes + " snapshotEvery=" + snapshotEvery);
    }
    if (election.toMillis() < 1) {
      throw new IllegalArgumentException("election=" + election);
    }
  }

  /** Returns a copy with the given sync mode. */
  public RatisOptions withSync(RatisSync value) {
    return new RatisOptions(
        value, segmentBytes, snapshotEvery, notesCommits, election, trustedNetwork);
  }

  /** Returns a copy with another segment size and another number of entries between snapshots. */
  public RatisOptions withLog(long newSegmentBytes, long newSnapshotEvery) {
    return new RatisOptions(
        sync, newSegmentBytes, newSnapshotEvery, notesCommits, election, trustedNetwork);
  }

  /** Returns a copy in which Ratis writes no entries for advances of the commit index. */
  public RatisOptions withoutNotes() {
    return new RatisOptions(sync, segmentBytes, snapshotEvery, false, election, trustedNetwork);
  }

  /** Returns a copy with the given election timeout. */
  public RatisOptions withElection(Duration value) {
    return new RatisOptions(sync, segmentBytes, snapshotEvery, notesCommits, value, trustedNetwork);
  }

  /**
   * Returns a copy that accepts addresses other than loopback addresses. There is no authentication
   * and no encryption: everyone who can reach the ports can read and write. So use it only on a
   * network that nobody else can access.
   */
  public RatisOptions onTrustedNetwork() {
    return new RatisOptions(sync, segmentBytes, snapshotEvery, notesCommits, election, true);
  }
}
