package org.ackmark.bench.machine.probe;

/**
 * Thrown when the machine or file system does not support an I/O method of the disk probe. The
 * message gives the reason.
 */
public final class UnavailableException extends Exception {
  private static final long serialVersionUID = 1L;

  UnavailableException(String message) {
    super(message);
  }
}
