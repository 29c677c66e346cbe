package org.ackmark.wal.sim;

import java.io.IOException;

/**
 * Thrown by a simulated disk that has crashed. Call {@link SimDisk#crash} to obtain the surviving
 * data.
 */
public class CrashedException extends IOException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception with this message. */
  public CrashedException(String message) {
    super(message);
  }
}
