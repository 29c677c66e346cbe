package org.ackmark.bench.crash.lab;

import java.io.IOException;
import org.ackmark.results.judge.verdict.Gap;

/** Thrown if a lab stops waiting for a program that does not hang. This allows no verdict. */
public final class TooSlowException extends IOException {
  private static final long serialVersionUID = 1L;

  private final String reason;
  private final String remedy;

  public TooSlowException(String reason, String remedy) {
    super(reason + "; " + remedy);
    this.reason = reason;
    this.remedy = remedy;
  }

  public Gap gap() {
    return new Gap(reason, remedy);
  }
}
