package org.ackmark.bench.machine;

import java.io.IOException;
import org.ackmark.results.judge.verdict.Gap;

/**
 * Thrown when a directory can't be used for a benchmark. The one-sentence message names the
 * directory, the problem and the remedy.
 */
public class DirectoryException extends IOException {
  private static final long serialVersionUID = 1L;

  public enum Reason {
    MISSING,
    NOT_A_DIRECTORY,
    READ_ONLY,
    TOO_SMALL,
    FOREIGN_FILES,
    IN_USE
  }

  private final Reason reason;
  private final String problem;
  private final String remedy;

  public DirectoryException(Reason reason, String problem, String remedy) {
    super(problem + "; " + remedy);
    this.reason = reason;
    this.problem = problem;
    this.remedy = remedy;
  }

  public Gap gap() {
    return new Gap(problem, remedy);
  }

  public Reason reason() {
    return reason;
  }
}
