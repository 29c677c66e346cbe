package org.ackmark.bench.replicas;

import org.ackmark.bench.input.Label;

/** A fault of the last replica during a measurement. */
public enum Fault implements Label {
  NONE,
  /**
   * Syncs take longer in the second third. For registers all answers do, because reads need no
   * sync.
   */
  SLOW,
  /** The replica is killed after a third. */
  DOWN,
  /** The replica is killed after a third, and restarted after two thirds. */
  BACK;
}
