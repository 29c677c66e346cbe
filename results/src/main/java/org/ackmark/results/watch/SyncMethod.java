package org.ackmark.results.watch;

import org.ackmark.results.Labelled;

/** The system calls and flags with which a traced program can make written data durable. */
public enum SyncMethod implements Labelled {
  FSYNC,
  FDATASYNC,
  /** The write syncs itself: {@code O_DSYNC}, {@code O_SYNC} or their {@code RWF_} flags. */
  DSYNC,
  MSYNC,
  SYNCFS,
  SYNC;

  /** Returns its name in the manual of Linux. */
  public String call() {
    return this == DSYNC ? "O_DSYNC" : label();
  }
}
