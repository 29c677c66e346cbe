package org.ackmark.quorum.check;

import java.io.IOException;
import java.nio.file.Path;

/** Thrown when a file does not contain a valid operation history. */
public final class BadHistoryException extends IOException {
  private static final long serialVersionUID = 1L;

  private final long offset;

  BadHistoryException(Path file, long offset, String reason, Throwable cause) {
    super(file + " offset=" + offset + ": " + reason, cause);
    this.offset = offset;
  }

  /** The byte offset at which parsing stopped. */
  public long offset() {
    return offset;
  }
}
