package org.ackmark.wal;

/**
 * How the disk blocks of a segment are allocated. This decides what a sync must commit besides the
 * data.
 */
public enum Preallocation {
  /** The file grows with each write, so each sync commits its new size and blocks. */
  APPEND,
  /** The size is set but no block is written, so each sync commits newly allocated blocks. */
  SPARSE,
  /**
   * The file is filled with zeros and synced before use. A log that fills its segments faster than
   * about 100 MB/s finds the rest of the next one zeroed by the device. If that can't do it, the
   * rest is reserved, and each sync commits its new blocks.
   */
  ZERO_FILLED,
  /** Like {@link #ZERO_FILLED}, but segments below the low-water mark are reused. */
  RECYCLED,
  /**
   * Like {@link #RECYCLED}, and the log makes {@link WalOptions#spareSegments} segments beforehand,
   * so that it grows by that much as fast as a log that is cleaned. Opening blocks until they are
   * made, or until the disk is full. The log replaces those that it has used whenever it is idle,
   * and keeps up to twice as many from below the low-water mark.
   */
  PREPARED
}
