package org.ackmark.quorum.log;

import java.util.List;
import java.util.stream.LongStream;
import org.ackmark.wal.commit.Turnstile;
import org.ackmark.wal.commit.WaitingCommits;

/**
 * Knows for which records a leader's callers wait at {@code SYNCED}. The leader requests many
 * records at once, but a replica's log must know how many commits wait, to apply its group commit
 * delay. Thread-safe.
 */
final class CommitCounter {
  /**
   * Up to so many commits are requested one by one. That costs more, but a replica that syncs only
   * some of them then does not go on counting those, which could make a few writers look like many.
   */
  private static final int MAX_SINGLE_COMMITS = 8;

  /** A request that ends at {@code lsn}. A replica takes its last records for the commits. */
  record Part(long lsn, int commits) {}

  private final boolean enabled;
  private final Turnstile adding = new Turnstile();
  private final WaitingCommits waiting = new WaitingCommits(); // guarded by this

  /** Counts nothing unless {@code enabled}, because all callers would share one lock. */
  CommitCounter(boolean enabled) {
    this.enabled = enabled;
  }

  boolean isEnabled() {
    return enabled;
  }

  void add(long lsn, long committedLsn) {
    try (Turnstile _ = adding.enter()) {
      synchronized (this) {
        waiting.removeUpTo(committedLsn);
        waiting.add(lsn);
      }
    }
  }

  /** Returns the requests for the commit of {@code lsn} and those before it, above the other. */
  synchronized List<Part> parts(long afterLsn, long lsn) {
    long[] earlier = waiting.between(afterLsn, lsn);
    boolean adjacent = earlier.length == 0 || earlier[0] + earlier.length == lsn;
    if (adjacent || earlier.length >= MAX_SINGLE_COMMITS) {
      return List.of(new Part(lsn, earlier.length + 1));
    }
    return LongStream.concat(LongStream.of(earlier), LongStream.of(lsn))
        .mapToObj(each -> new Part(each, 1))
        .toList();
  }
}
