package org.ackmark.wal;

/**
 * The strategy for allocating a log segment's disk blocks. Determines which file system metadata
 * each sync must commit along with the data.
 */
public enum Preallocation {
  /** The file grows with each write, so each sync commits its new size and blocks. */
  APPEND,
  /** The size is set but no block is written, so each sync commits newly allocated blocks. */
  SPARSE,
  /**
   * The file is filled with zeros and synced before use. If the log writes faster than about 100
   * MB/s, zeroing the rest of the next segment is offloaded to the device. If the device does not
   * support that, the blocks are only reserved, and each sync commits the newly written blocks.
   */
  ZERO_FILLED,
  /** Like {@link #ZERO_FILLED}, but segments below the low-water mark are reused. */
  RECYCLED,
  /**
   * Like {@link #RECYCLED}, but {@link WalOptions#spareSegments} segments are created in advance.
   * Until they are used up, a growing log is as fast as a log that recycles segments. Opening the
   * log blocks until the spares exist or the disk is full. The log replenishes spares when idle,
   * and retains up to twice that number when segments fall below the low-water mark. On a full
   * disk, spares give way to other files (see {@link Wal#releaseSpares}).
   */
  PREPARED
}
