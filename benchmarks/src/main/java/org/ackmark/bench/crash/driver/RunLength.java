package org.ackmark.bench.crash.driver;

/**
 * When to end the run of a driver, counted from its first acknowledgement.
 *
 * @param operations number of acknowledged operations that are enough
 * @param leastNs shortest time, even with more operations
 * @param mostNs longest time, even with fewer operations
 */
public record RunLength(int operations, long leastNs, long mostNs) {
  /** Returns false without any acknowledgement, however long a busy machine has slept. */
  boolean isReached(int acknowledged, long workedNs) {
    return acknowledged >= Driver.MAX_OPERATIONS
        || acknowledged > 0
            && workedNs >= leastNs
            && (acknowledged >= operations || workedNs >= mostNs);
  }
}
