package org.ackmark.wal.io;

import java.io.IOException;

/** Thrown when the disk is full or the disk quota is exceeded. */
public class NoSpaceException extends IOException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception with this message. */
  public NoSpaceException(String message) {
    super(message);
  }
}
