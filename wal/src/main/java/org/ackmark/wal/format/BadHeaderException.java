package org.ackmark.wal.format;

/** Thrown when the first block of a file is not a valid log segment header. */
public class BadHeaderException extends Exception {
  private static final long serialVersionUID = 1L;

  BadHeaderException(String message) {
    super(message);
  }
}
