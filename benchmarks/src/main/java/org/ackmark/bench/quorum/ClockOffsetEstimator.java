package org.ackmark.bench.quorum;

/**
 * Estimates the offset between a replica's clock and the local clock. As in NTP, the estimate comes
 * from the timestamps of whichever recent request had the shortest round trip. Not thread-safe.
 */
final class ClockOffsetEstimator {
  /** Unsynchronized clocks drift by some tens of microseconds in this time. */
  private static final long FRESH_NS = 2_000_000_000;

  private TimedExchange fastest; // null before the first answer

  /**
   * Returns by how much the replica's clock is ahead, accurate to half of the shortest round trip.
   *
   * @param latest the latest exchange, which the replica answered immediately
   */
  long aheadNs(TimedExchange latest) {
    if (fastest == null
        || latest.roundTripNs() <= fastest.roundTripNs()
        || latest.backNs() - fastest.backNs() > FRESH_NS) {
      fastest = latest;
    }
    return fastest.aheadNs();
  }
}
