package org.ackmark.bench.crash.lab;

import java.io.IOException;

/** Thrown if a lab stops waiting for a program that does not hang. This allows no verdict. */
public final class TooSlowException extends IOException {
  private static final long serialVersionUID = 1L;

  public TooSlowException(String message) {
    super(message);
  }
}
