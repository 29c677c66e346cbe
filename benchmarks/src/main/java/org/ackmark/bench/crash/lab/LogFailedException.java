package org.ackmark.bench.crash.lab;

import java.io.IOException;

/**
 * A log failed, or could not be opened, without any fault of the device. This is a finding like a
 * loss.
 */
public final class LogFailedException extends IOException {
  private static final long serialVersionUID = 1L;

  private final transient TestedLog subject;

  public LogFailedException(TestedLog subject, String why) {
    super(why);
    this.subject = subject;
  }

  public TestedLog subject() {
    return subject;
  }

  /** Returns it as a result for the table: a log that refused to open. */
  public RecoveryFinding found() {
    return new RecoveryFinding(0, ContentFault.REFUSED, getMessage(), 0);
  }
}
