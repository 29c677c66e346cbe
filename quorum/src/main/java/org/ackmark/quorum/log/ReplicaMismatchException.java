package org.ackmark.quorum.log;

import java.io.IOException;

/**
 * Thrown when a leader can't start because directories do not match the log: they belong to another
 * log or node, were written with other settings, or are empty or older than other replicas
 * remember. The message names each such replica. No record was changed.
 */
public final class ReplicaMismatchException extends IOException {
  private static final long serialVersionUID = 1L;

  ReplicaMismatchException(String message) {
    super(message);
  }
}
