package org.ackmark.quorum.check;

/**
 * The operation types in a history that is checked for consistency: read and write. Compare-and-set
 * is omitted because the replicated registers don't support it. A checked workload must not delete
 * keys, because the checkers identify each write by its unique value, and a delete has no value.
 */
public enum Kind {
  /** Returns the register's value. */
  READ,
  /** Replaces the register's value. */
  WRITE
}
