package org.ackmark.wal.io;

import java.io.IOException;

/**
 * Thrown by a call that would change a replica's directory without its replica. The directory is
 * unchanged, and the log can still be read.
 */
public class ReadOnlyLogException extends IOException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception for the refused method {@code call}. */
  public ReadOnlyLogException(String call, Disk directory) {
    super(
        "call="
            + call
            + " is refused: directory="
            + directory
            + " belongs to a replica, so only the replicated log may change it");
  }
}
