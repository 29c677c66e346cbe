package org.ackmark.quorum.log;

import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.wal.Level;

/**
 * Counts the commits of a leader's callers. The leader requests many of them at once, but a
 * replica's log applies its group commit delay only if it knows that enough commits wait.
 * Thread-safe.
 */
final class CommitCounter {
  private final boolean enabled;
  private final AtomicLong total = new AtomicLong();

  /** Counts nothing unless {@code enabled}, because all callers would write to one cache line. */
  CommitCounter(boolean enabled) {
    this.enabled = enabled;
  }

  boolean isEnabled() {
    return enabled;
  }

  /** Notes a caller that is about to wait for the level. */
  void add(Level level) {
    if (enabled && level == Level.SYNCED) {
      total.incrementAndGet();
    }
  }

  /** Returns a cursor for one replica. */
  Cursor cursor() {
    return new Cursor();
  }

  /** Remembers how many of the commits a replica has been told of. */
  final class Cursor {
    private final AtomicLong told = new AtomicLong(total.get());

    /** Returns the number of commits since the last call; at least 1. */
    int take() {
      if (!enabled) {
        return 1;
      }
      long now = total.get();
      return Math.clamp(now - told.getAndAccumulate(now, Math::max), 1, Integer.MAX_VALUE);
    }
  }
}
