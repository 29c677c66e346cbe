package org.ackmark.bench.replicas.spec;

import org.ackmark.bench.input.Label;

/** The fault to inject into the highest-numbered replica during a measurement. */
public enum Fault implements Label {
  NONE,
  /**
   * Syncs are delayed during the middle third of the measurement. For registers, all replies are
   * delayed, because reads need no sync.
   */
  SLOW,
  /** The replica is killed one third into the measurement. */
  DOWN,
  /** The replica is killed one third into the measurement, and restarted after two thirds. */
  BACK;
}
