package org.ackmark.wal.spi;

/**
 * A third-party log that numbers its records consecutively and reports the last appended and
 * acknowledged numbers (tokens). {@link ForeignWal} then needs no counters of its own, and forwards
 * calls and listeners unchanged.
 */
public interface CountingLog extends ForeignLog {
  /**
   * Returns the token of the last record, including records from before the log was opened; 0 for
   * none.
   */
  long appendedToken();

  /** Returns the highest token that is acknowledged. It is called seldom, and may be slow. */
  long acknowledgedToken();
}
