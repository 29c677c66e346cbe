package org.ackmark.bench.quorum;

/**
 * The timestamps of one request to a replica and its reply. Immutable.
 *
 * @param sentNs when the request was sent, by the local clock
 * @param atNs when the replica finished executing the request. This time is by the replica's clock,
 *     unless it has been converted to the local clock
 * @param backNs when the reply arrived, by the local clock
 */
record TimedExchange(long sentNs, long atNs, long backNs) {
  long roundTripNs() {
    return backNs - sentNs;
  }

  /** Returns by how much the replica's clock is ahead, if both directions took the same time. */
  long aheadNs() {
    return atNs - sentNs - roundTripNs() / 2;
  }

  /**
   * Returns a copy with all times by the clock here. The replica's time is clamped to the round
   * trip.
   */
  TimedExchange here(long aheadNs) {
    return new TimedExchange(sentNs, Math.clamp(atNs - aheadNs, sentNs, backNs), backNs);
  }
}
