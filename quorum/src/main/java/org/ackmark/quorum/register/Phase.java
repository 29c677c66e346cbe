package org.ackmark.quorum.register;

/**
 * The phases of a quorum read or write. Each phase is one round of requests to the replicas, and
 * can fail.
 */
public enum Phase {
  /** A write asks for the highest tag; the new value has not been sent yet. */
  QUERY_TAG,
  /** A write asks replicas to store the value. */
  STORE,
  /** A read asks replicas for their values. */
  QUERY,
  /** A read asks replicas to store the value that it is about to return. */
  WRITE_BACK
}
