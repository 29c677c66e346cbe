package org.ackmark.bench.dump;

import java.io.IOException;

/**
 * Thrown if a file is not a log segment or its header is corrupt. The message is one sentence,
 * shown to the user.
 */
final class NotASegmentException extends IOException {
  private static final long serialVersionUID = 1L;

  NotASegmentException(String sentence) {
    super(sentence);
  }
}
