package org.ackmark.bench.process;

import java.io.IOException;
import java.util.Optional;

/** Thrown when a {@link Tool} does not succeed. The message names the tool and the reason. */
public final class ToolException extends IOException {
  private static final long serialVersionUID = 1L;

  /** The ways in which a tool can fail. */
  public enum Reason {
    /** It could not be started, usually because it is not installed. */
    NOT_STARTED,
    /** It ended with an exit code other than 0. */
    EXIT_CODE,
    /** It exceeded its time limit or its output limit, and was killed. */
    KILLED
  }

  private final Reason reason;
  private final String output;

  ToolException(Reason reason, String message, String output) {
    super(message);
    this.reason = reason;
    this.output = output;
  }

  public Reason reason() {
    return reason;
  }

  /** Returns the output of the tool up to its failure. */
  public String output() {
    return output;
  }

  /** Returns the first line of the output that is not blank. */
  public Optional<String> firstLine() {
    return output.lines().filter(line -> !line.isBlank()).findFirst();
  }

  /** Returns the last line of the output that is not blank. */
  Optional<String> lastLine() {
    return output.lines().filter(line -> !line.isBlank()).reduce((_, next) -> next);
  }
}
