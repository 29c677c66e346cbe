package org.ackmark.wal.schedules;

/** What callers do in one schedule. Its {@code toString} says what they have done so far. */
interface Scenario {
  /** Throws when a promise was broken. */
  void run() throws Exception;
}
