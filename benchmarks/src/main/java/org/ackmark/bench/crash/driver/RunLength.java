package org.ackmark.bench.crash.driver;

/**
 * The limits that decide when a crash test stops the tested program's workload.
 *
 * @param operations the number of acknowledged operations after which the workload normally stops
 * @param minNs the minimum running time after the first acknowledgement, even if enough operations
 *     have completed
 * @param maxNs the maximum running time after the first acknowledgement, even if too few operations
 *     have completed
 * @param silentNs how long to wait for the first acknowledgement, measured from the start of the
 *     run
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
