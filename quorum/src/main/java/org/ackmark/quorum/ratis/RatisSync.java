package org.ackmark.quorum.ratis;

import org.ackmark.wal.Guarantee;
import org.ackmark.wal.Level;

/**
 * The sync modes of the Apache Ratis log, and their durability guarantees. A mode's level is the
 * minimum that a majority of replicas has reached when a write is acknowledged. The names are
 * Ratis' own. The levels do not follow from the names; they were found by counting and delaying the
 * syncs.
 *
 * <pre>
 *                 acknowledges               level     survives        loss window
 *   FORCED        after the sync             SYNCED    POWER_LOSS      none
 *   ASYNC_FLUSH   after a sync, perhaps one  WRITTEN   PROCESS_CRASH   what was written during that
 *                 that began too early                                 sync; without end once a sync
 *                                                                      has failed, which is not reported
 *   UNSAFE_FLUSH  when it asks for the sync  WRITTEN   PROCESS_CRASH   the syncs that wait in a queue
 *                                                                      without bound
 *   IN_MEMORY     when it is in memory       RECEIVED  NOTHING         everything since the start
 * </pre>
 *
 * <p>A loss window applies to one replica. The group loses a write when so many replicas lose it
 * that the others can elect a leader without it.
 */
public enum RatisSync {
  /**
   * {@code fdatasync} on the log's own thread, for all written entries, at the latest after 128 of
   * them. Nothing is acknowledged before the sync. The first failure fails the log permanently.
   * Ratis does not sync directories, so the name of a new segment is durable only if the file
   * system makes it durable with the segment's content, as ext4 and XFS do.
   */
  FORCED(Level.SYNCED),

  /**
   * {@code raft.server.log.async-flush.enabled}: the sync runs on a second thread while the first
   * one continues to write. When the sync returns, everything that is written at <em>that</em> time
   * counts as flushed, even if it was written after the sync had begun, and even if the sync
   * failed. Observed in Ratis 3.3.0 ({@code SegmentedRaftLogWorker.asyncFlushOutStream}).
   */
  ASYNC_FLUSH(Level.WRITTEN),

  /**
   * {@code raft.server.log.unsafe-flush.enabled}: like {@link #ASYNC_FLUSH}, but acknowledgements
   * do not wait for the sync at all. The loss after a failed sync is not reported.
   */
  UNSAFE_FLUSH(Level.WRITTEN),

  /**
   * {@code raft.server.log.use.memory}, which Ratis has for tests. It stores no log, no vote and no
   * term, and never deletes entries, so memory use grows with every write. A replica that restarts
   * has lost its vote, so restart it only in a group with a new name. Not supported for a group of
   * one.
   */
  IN_MEMORY(Level.RECEIVED);

  private final Level level;

  RatisSync(Level level) {
    this.level = level;
  }

  /** The minimum level that a majority has reached when a write is acknowledged. */
  public Level level() {
    return level;
  }

  /** The durability guarantee of one copy at that level. */
  public Guarantee guarantee() {
    return level.guarantee();
  }
}
