package org.ackmark.quorum.check;

/**
 * The kinds of operations on a register. There is no compare-and-set, because registers don't
 * support it. There is no delete, because checking needs a unique value for every write. A checked
 * workload must therefore not delete keys.
 */
public enum Kind {
  /** Returns the register's value. */
  READ,
  /** Replaces the register's value. */
  WRITE
}
