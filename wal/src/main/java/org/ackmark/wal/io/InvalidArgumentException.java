package org.ackmark.wal.io;

import java.io.IOException;

/**
 * Thrown when a system call fails with {@code EINVAL}. When opening a file, this means that the
 * file system does not support one of the flags.
 */
public class InvalidArgumentException extends IOException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception with this message. */
  public InvalidArgumentException(String message) {
    super(message);
  }
}
