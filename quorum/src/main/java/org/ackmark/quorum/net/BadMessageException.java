package org.ackmark.quorum.net;

import java.io.IOException;

/** Thrown when bytes received from the network are not a valid message. */
public final class BadMessageException extends IOException {
  private static final long serialVersionUID = 1L;

  /** Creates an exception with this reason. */
  public BadMessageException(String reason) {
    super(reason);
  }

  /** Creates an exception for a message whose parts have invalid values. */
  public BadMessageException(IllegalArgumentException cause) {
    super(cause.getMessage(), cause);
  }
}
