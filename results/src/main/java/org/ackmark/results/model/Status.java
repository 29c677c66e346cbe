package org.ackmark.results.model;

/**
 * The outcome of one benchmark measurement. Tables flag results with any status other than {@link
 * #OK}.
 */
public enum Status implements Labelled {
  /** Ran as intended. */
  OK,
  /** Ran, but the device or the machine was disturbed meanwhile: kept and marked. */
  DISTURBED,
  /** Ran, but did not sustain its target rate: kept and marked. */
  MISSED,
  /** Threw an exception or was stopped: its values, if any, are not used. */
  FAILED,
  /** Did not run, because this machine does not support it. */
  SKIPPED;

  /** Returns the sign that marks a table row, which a note explains; a space for {@link #OK}. */
  public String sign() {
    return switch (this) {
      case OK -> " ";
      case SKIPPED -> Mark.SKIPPED.sign();
      case DISTURBED -> Mark.UNRELIABLE.sign();
      case MISSED -> Mark.MISSED_RATE.sign();
      case FAILED -> Mark.FAILED.sign();
    };
  }
}
