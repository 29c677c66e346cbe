package org.ackmark.bench.machine.probe;

import org.ackmark.bench.process.ToolException;

/** This machine or file system does not support a method. The message says why. */
final class UnavailableException extends Exception {
  private static final long serialVersionUID = 1L;

  UnavailableException(String message) {
    super(message);
  }

  /** Explains the failure of a tool, with one message for a missing tool and one for an error. */
  UnavailableException(ToolException cause, String missing, String failed) {
    super(
        switch (cause.reason()) {
          case NOT_STARTED -> missing;
          case EXIT_CODE -> failed + ": " + cause.firstLine().orElse("it printed nothing");
          case KILLED -> cause.getMessage();
        },
        cause);
  }
}
