package org.ackmark.wal.sim;

/**
 * Determines whether unsynced changes on a simulated disk survive a crash independently of each
 * other, or only in the order in which they were made.
 */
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
