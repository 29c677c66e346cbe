package org.ackmark.wal;

import java.io.IOException;

/** Thrown when the log was closed before a call, or while the call was waiting. */
public class WalClosedException extends IOException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception with this message. */
  public WalClosedException(String message) {
    super(message);
  }
}
