package org.ackmark.quorum.ratis;

import org.ackmark.wal.Guarantee;
import org.ackmark.wal.Level;

/**
 * The sync modes of the Apache Ratis log, and their durability guarantees. The mode determines how
 * durable a write is on a majority of the replicas when the write is acknowledged. The mode names
 * come from Ratis and do not reliably indicate this durability level. The levels were determined by
 * experiments that counted and delayed the sync calls.
 *
 * <ul>
 *   <li>{@code FORCED} acknowledges a write after syncing it (level {@code SYNCED}). The write
 *       survives a power loss.
 *   <li>{@code ASYNC_FLUSH} acknowledges a write after a sync, but that sync may have begun before
 *       the write (level {@code WRITTEN}). The write survives a process crash. A power loss can
 *       lose the data written during that sync. A failed sync is not reported, and after such a
 *       failure the possible loss is unbounded.
 *   <li>{@code UNSAFE_FLUSH} acknowledges a write as soon as its sync is queued (level {@code
 *       WRITTEN}). The write survives a process crash. A power loss can lose all writes whose syncs
 *       are still queued, and the queue is unbounded.
 *   <li>{@code IN_MEMORY} acknowledges a write as soon as it is in memory (level {@code RECEIVED}).
 *       Any crash loses all writes since the replica started.
 * </ul>
 *
 * <p>These losses apply to a single replica. The whole group loses a write only if a replica
 * without the write is elected leader, which requires enough replicas to have lost the write.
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
