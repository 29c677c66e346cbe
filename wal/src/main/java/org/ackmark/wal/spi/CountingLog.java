package org.ackmark.wal.spi;

/**
 * A foreign log whose tokens count its records by one, and which knows how far it has come. {@link
 * ForeignWal} then keeps no counts of its own, and passes each call and each listener on as it is.
 */
public interface CountingLog extends ForeignLog {
  /** Returns the token of the last record, also of one from before it was opened; 0 for none. */
  long appendedToken();

  /** Returns the highest token that is acknowledged. It is called seldom, and may be slow. */
  long acknowledgedToken();
}
