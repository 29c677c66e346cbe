package org.ackmark.wal.io;

import java.util.Optional;

/** The I/O method used to open, write and sync a log file. */
public enum FileMethod {
  /** {@code pwrite} through the page cache; a sync is {@code fdatasync}. */
  FDATASYNC(false, false),
  /** {@code pwrite} through the page cache; a sync is {@code fsync}. */
  FSYNC(false, false),
  /** Opened with {@code O_DSYNC}: a write is durable when it returns, and a sync does nothing. */
  DSYNC(false, true),
  /** Opened with {@code O_DIRECT}: writes go to the device's cache; a sync is {@code fdatasync}. */
  DIRECT(true, false),
  /** {@code O_DIRECT | O_DSYNC}: a write bypasses the page cache and is durable when it returns. */
  DIRECT_DSYNC(true, true),
  /** Stores into a mapping; a sync is {@code msync(MS_SYNC)} over the changed pages. */
  MAPPED(false, false);

  private final boolean direct;
  private final boolean syncsOnWrite;

  FileMethod(boolean direct, boolean syncsOnWrite) {
    this.direct = direct;
    this.syncsOnWrite = syncsOnWrite;
  }

  /** Whether addresses, offsets and lengths must be multiples of {@link Disk#blockBytes}. */
  public boolean direct() {
    return direct;
  }

  /** Whether the method works without Linux's system calls, through the JDK's channels. */
  public boolean portable() {
    return this == FDATASYNC || this == FSYNC;
  }

  /**
   * Returns the reason why this method is unavailable in this process; empty if it is available.
   */
  public Optional<String> missing() {
    return portable()
        ? Optional.empty()
        : ForeignFunctions.missing().map(why -> "it requires Linux system calls, but " + why);
  }

  /** Whether a write is durable when it returns. */
  public boolean syncsOnWrite() {
    return syncsOnWrite;
  }
}
