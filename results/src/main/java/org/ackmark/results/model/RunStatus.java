package org.ackmark.results.model;

/** The completion status of a benchmark run. */
public enum RunStatus implements Labelled {
  /** Every observation was made or skipped with a reason. */
  COMPLETE,
  /** It was stopped or is still running; the stored observations are valid. */
  INTERRUPTED,
  /** An observation failed, or the run could not continue. */
  FAILED;
}
