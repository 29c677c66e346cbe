package org.ackmark.wal.sim;

/** The ordering guarantee that a simulated disk gives for unsynced changes in a crash. */
public enum Strictness {
  /**
   * None. Each sector, size and directory operation survives independently, as POSIX allows. A
   * synced file may disappear if its name was not synced.
   */
  POSIX_WORST,
  /**
   * The order of a journal, as in ext4 and xfs. Directory operations survive up to some point in
   * their order, and syncing a file makes its creation durable with all earlier directory
   * operations. Sectors and sizes survive independently.
   */
  ORDERED,
  /** Full order: all changes up to some point in the order in which they were issued survive. */
  PREFIX
}
