package org.ackmark.bench.crash.driver;

/**
 * The limits that decide when a crash test stops the driver's workload. Times are measured from the
 * first acknowledgement.
 *
 * @param operations number of acknowledged operations that are enough
 * @param minNs shortest time, even with more operations
 * @param maxNs longest time, even with fewer operations
 * @param silentNs longest time from the start of the run without an acknowledgement
 */
record RunLength(int operations, long minNs, long maxNs, long silentNs) {
  private static final long SILENT_NS = 60_000_000_000L;

  /** Creates the length of a run that may take a minute to start. */
  RunLength(int operations, long minNs, long maxNs) {
    this(operations, minNs, maxNs, SILENT_NS);
  }

  /** Returns the length of a command, whose end is its only acknowledgement. */
  static RunLength ofCommand(long maxNs) {
    return new RunLength(1, 0, 0, maxNs);
  }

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
