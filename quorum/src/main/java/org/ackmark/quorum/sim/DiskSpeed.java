package org.ackmark.quorum.sim;

import java.time.Duration;
import org.ackmark.wal.Level;

/**
 * The write and sync latency of a simulated node's disk. A log's syncs may overlap, but they
 * complete in the order in which they were requested.
 *
 * @param writeNs the time that a record takes to reach {@link Level#WRITTEN}; reaching {@link
 *     Level#RECEIVED} takes no time
 * @param syncNs the time that a record takes to reach {@link Level#SYNCED}
 */
public record DiskSpeed(long writeNs, long syncNs) {
  /** A write takes 5 µs, a sync 500 µs. */
  public static final DiskSpeed USUAL = of(Duration.ofNanos(5_000), Duration.ofNanos(500_000));

  /** Validates the arguments. */
  public DiskSpeed {
    if (writeNs < 0 || syncNs < writeNs) {
      throw new IllegalArgumentException("writeNs=" + writeNs + " syncNs=" + syncNs);
    }
  }

  /** Returns a speed with these times for a write and for a sync. */
  public static DiskSpeed of(Duration write, Duration sync) {
    return new DiskSpeed(write.toNanos(), sync.toNanos());
  }

  long delayNs(Level level) {
    return switch (level) {
      case RECEIVED -> 0;
      case WRITTEN -> writeNs;
      case SYNCED -> syncNs;
    };
  }
}
