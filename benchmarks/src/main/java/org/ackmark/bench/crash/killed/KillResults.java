package org.ackmark.bench.crash.killed;

import java.util.Optional;
import org.ackmark.bench.crash.lab.CrashTally;
import org.ackmark.bench.crash.lab.TestedLog;

/**
 * The accumulated results of the process kill tests for one log variant or third-party log.
 * Thread-safe.
 */
final class KillResults {
  private final TestedLog subject;
  private final CrashTally tally;
  private int logs; // guarded by this
  private long count; // guarded by this
  private String refusal; // guarded by this; null if every new log could be opened

  KillResults(TestedLog subject) {
    this(subject, new CrashTally());
  }

  KillResults(TestedLog subject, CrashTally tally) {
    this.tally = tally;
    this.subject = subject;
  }

  synchronized void add() {
    count++;
  }

  /** Returns how many logs were begun before this one. */
  synchronized int beginLog() {
    return logs++;
  }

  synchronized void refused(String why) {
    refusal = why;
  }

  /** Returns why a new log could not be opened; empty if that never happened. */
  synchronized Optional<String> refusal() {
    return Optional.ofNullable(refusal);
  }

  TestedLog subject() {
    return subject;
  }

  CrashTally tally() {
    return tally;
  }

  /**
   * Returns the number of crashes. One during a recovery is checked together with the crash before
   * it.
   */
  synchronized long count() {
    return count;
  }
}
