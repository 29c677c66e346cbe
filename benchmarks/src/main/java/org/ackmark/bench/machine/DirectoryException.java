package org.ackmark.bench.machine;

import java.io.IOException;

/**
 * Thrown when a directory can't be used for a benchmark. The one-sentence message names the
 * directory, the problem and the remedy.
 */
public class DirectoryException extends IOException {
  private static final long serialVersionUID = 1L;

  public enum Reason {
    MISSING,
    NOT_A_DIRECTORY,
    READ_ONLY,
    TOO_SMALL,
    FOREIGN_FILES,
    IN_USE
  }

  private final Reason reason;

  public DirectoryException(Reason reason, String message) {
    super(message);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}
