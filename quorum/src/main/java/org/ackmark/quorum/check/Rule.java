package org.ackmark.quorum.check;

/**
 * The linearizability rules for the reads and writes of one key (a register). A history of these
 * operations is linearizable if and only if it satisfies every rule.
 */
public enum Rule {
  /** A read returned a value that was never written, or whose write certainly did not happen. */
  NEVER_WRITTEN,
  /** A read ended before the write of its value began. */
  READ_BEFORE_WRITE,
  /** The intervals during which the register must have held two different values overlap. */
  FORWARD_ZONES_OVERLAP,
  /**
   * A value was written and replaced within an interval during which the register must have held
   * another value.
   */
  BACKWARD_ZONE_INSIDE
}
