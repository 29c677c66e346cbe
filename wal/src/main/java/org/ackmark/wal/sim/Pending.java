package org.ackmark.wal.sim;

/** A change to the simulated disk that is not yet durable. */
interface Pending {

  /** The change's position in the order of all changes to the disk. */
  long issue();

  Layer layer();
}
