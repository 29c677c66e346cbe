package org.ackmark.bench.crash.killed;

import org.ackmark.bench.crash.lab.RecoveryFinding;

/**
 * Receives, in order, the events of one log in the child JVM that a crash test kills (the victim).
 * A single thread calls all listeners of that JVM, so a blocking listener soon blocks the JVM.
 */
interface VictimListener {

  /**
   * Called when the log was opened and compared. If it has no fault, the victim writes to it from
   * now on.
   */
  void found(RecoveryFinding found);

  /**
   * Called when a record and all before it were acknowledged.
   *
   * @param ackedNs time of the acknowledgement, by {@link System#nanoTime} on this machine
   */
  void acknowledged(long lsn, long ackedNs);

  /** Called when the log has stopped at the trap of its task. */
  default void trapped() {}

  void failed(String why);
}
