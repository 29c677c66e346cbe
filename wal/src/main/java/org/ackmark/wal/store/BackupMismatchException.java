package org.ackmark.wal.store;

import java.io.IOException;

/**
 * Thrown when a directory can't be shown to hold an earlier backup of the source. The directory is
 * unchanged; a backup into a new directory works.
 */
public class BackupMismatchException extends IOException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception with this message. */
  public BackupMismatchException(String message) {
    super(message);
  }
}
