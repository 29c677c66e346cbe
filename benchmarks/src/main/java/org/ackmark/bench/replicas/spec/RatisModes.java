package org.ackmark.bench.replicas.spec;

import java.util.Arrays;
import org.ackmark.bench.input.Label;
import org.ackmark.quorum.ratis.RatisReads;
import org.ackmark.quorum.ratis.RatisSync;
import org.ackmark.wal.Level;

/**
 * The sync mode and the read mode of Apache Ratis. Immutable.
 *
 * @param sync when Ratis syncs its log, which determines how durable an acknowledged write is
 * @param reads whether the leader confirms its leadership with the other replicas before it answers
 *     a read
 */
public record RatisModes(RatisSync sync, RatisReads reads) {

  /** Returns the safest kind of sync that acknowledges at a level. */
  public static RatisSync safest(Level level) {
    return Arrays.stream(RatisSync.values())
        .filter(sync -> sync.level() == level)
        .findFirst()
        .orElseThrow();
  }

  boolean linearizable() {
    return reads == RatisReads.LINEARIZABLE;
  }

  /** Returns a text such as {@code forced} or {@code forced-default-reads}. */
  String label() {
    return Label.of(sync) + (linearizable() ? "" : "-" + Label.of(reads) + "-reads");
  }
}
