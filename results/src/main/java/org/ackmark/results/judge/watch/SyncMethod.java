package org.ackmark.results.judge.watch;

import org.ackmark.results.model.Labelled;

/**
 * The system calls, flags and settings with which a traced program can make written data durable.
 */
public enum SyncMethod implements Labelled {
  FSYNC,
  FDATASYNC,
  /** The write syncs itself: {@code O_DSYNC}, {@code O_SYNC} or their {@code RWF_} flags. */
  DSYNC,
  MSYNC,
  SYNCFS,
  SYNC,
  /** The mount option {@code sync} syncs each write. */
  SYNC_MOUNT,
  /** The file's attribute {@code S} syncs each write. */
  SYNC_ATTRIBUTE,
  /** A mount option or an attribute syncs each change of a directory. */
  DIRSYNC;

  public boolean syncsOnWrite() {
    return this == DSYNC || this == SYNC_MOUNT || this == SYNC_ATTRIBUTE;
  }

  /** Returns its name in the manual of Linux. */
  public String call() {
    return switch (this) {
      case DSYNC -> "O_DSYNC";
      case SYNC_MOUNT -> "mount -o sync";
      case SYNC_ATTRIBUTE -> "chattr +S";
      default -> label();
    };
  }
}
