package org.ackmark.wal;

import java.io.IOException;

/**
 * Thrown when the log has failed permanently after a write or sync error, which is attached as the
 * cause. A failed log acknowledges no further records.
 */
public class WalFailedException extends IOException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception for the failure {@code cause}. */
  public WalFailedException(String message, Throwable cause) {
    super(message, cause);
  }
}
