package org.ackmark.bench.trace;

import java.io.IOException;

/**
 * Thrown when system call tracing is unavailable. The message gives the user the reason in one
 * sentence.
 */
public final class NoTraceException extends IOException {
  private static final long serialVersionUID = 1;

  NoTraceException(String why) {
    super(why);
  }
}
