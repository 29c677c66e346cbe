package org.ackmark.quorum.ratis;

import org.apache.ratis.metrics.RatisMetricRegistry;
import org.apache.ratis.metrics.RatisMetrics;
import org.apache.ratis.server.metrics.SegmentedRaftLogMetrics;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * The append and sync counts of a Ratis replica's log since it was opened.
 *
 * @param appended number of entries written, including Ratis' internal entries
 * @param flushes number of requested syncs. Under {@link RatisSync#ASYNC_FLUSH} and {@link
 *     RatisSync#UNSAFE_FLUSH} the sync happens later and may fail unnoticed, so count the system
 *     calls if the exact number matters
 */
public record RatisCounters(long appended, long flushes) {
  /**
   * Returns the counters of a log. A log in memory has no counters, but still holds every entry.
   */
  static RatisCounters of(RaftLog log) {
    if (!(log.getRaftLogMetrics() instanceof SegmentedRaftLogMetrics metrics)) {
      return new RatisCounters(log.getNextIndex(), 0);
    }
    RatisMetricRegistry registry = ((RatisMetrics) metrics).getRegistry();
    return new RatisCounters(
        registry.counter(SegmentedRaftLogMetrics.RAFT_LOG_APPEND_ENTRY_COUNT).getCount(),
        registry.counter(SegmentedRaftLogMetrics.RAFT_LOG_FLUSH_COUNT).getCount());
  }
}
