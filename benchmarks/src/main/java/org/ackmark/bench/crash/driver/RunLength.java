package org.ackmark.bench.crash.driver;

/**
 * The condition for ending a driver's run. Times count from its first acknowledgement.
 *
 * @param operations number of acknowledged operations that are enough
 * @param minNs shortest time, even with more operations
 * @param maxNs longest time, even with fewer operations
 */
record RunLength(int operations, long minNs, long maxNs) {
  /**
   * Returns whether the run may end. It never does before the first acknowledgement, however late
   * that is.
   */
  boolean isReached(int acknowledged, long workedNs) {
    return acknowledged >= Driver.MAX_OPERATIONS
        || acknowledged > 0
            && workedNs >= minNs
            && (acknowledged >= operations || workedNs >= maxNs);
  }
}
