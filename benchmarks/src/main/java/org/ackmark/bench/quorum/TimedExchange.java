package org.ackmark.bench.quorum;

/**
 * The timestamps of one request to a replica and its reply. Immutable.
 *
 * @param sentNs time of the request, by the clock of this machine
 * @param atNs time at which the replica had carried out the request, by its own clock or by the
 *     local clock
 * @param backNs time of the answer, by the clock of this machine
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
