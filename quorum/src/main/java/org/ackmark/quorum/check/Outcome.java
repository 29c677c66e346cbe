package org.ackmark.quorum.check;

/**
 * The outcome of a read or write, as observed by the client. A write that timed out or returned an
 * error may still have taken effect, so its outcome is {@link #INFO} (unknown), never {@link
 * #FAIL}. If it were recorded as failed, the checkers would reject legal histories.
 */
public enum Outcome {
  /** The operation took effect between its invocation and its completion. */
  OK,
  /**
   * The operation had no effect and never will, because it was refused before any replica was
   * asked.
   */
  FAIL,
  /**
   * The operation may take effect at any time after its invocation, or never: a timeout, an error
   * or a crash.
   */
  INFO
}
