package org.ackmark.bench.crash.killed;

import org.ackmark.bench.crash.lab.Commit;
import org.ackmark.bench.crash.lab.RecoveryFinding;

/**
 * Receives, in order, the events that a crash test's child JVM (the victim) reports for one log. A
 * single thread in the parent process reads all events from a pipe and calls the listeners. If a
 * listener blocks, the pipe fills up and the child JVM blocks too.
 */
interface VictimListener {

  /**
   * Called when the log was opened and compared. If it has no fault, the victim writes to it from
   * now on.
   */
  void found(RecoveryFinding found);

  void acknowledged(Commit commit);

  /** Called when the log has stopped at the trap of its task. */
  default void trapped() {}

  void failed(String why);
}
