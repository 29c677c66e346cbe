package org.ackmark.bench.machine.probe;

/** This machine or file system does not support a method. The message says why. */
public final class UnavailableException extends Exception {
  private static final long serialVersionUID = 1L;

  UnavailableException(String message) {
    super(message);
  }
}
