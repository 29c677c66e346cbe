package org.ackmark.wal.io;

import java.io.IOException;

/**
 * Thrown when the log directory is locked by another process, or by another log in this process.
 */
public class LogLockedException extends IOException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception with this message. */
  public LogLockedException(String message) {
    super(message);
  }
}
