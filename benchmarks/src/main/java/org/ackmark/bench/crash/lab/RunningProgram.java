package org.ackmark.bench.crash.lab;

import java.util.Optional;

/**
 * Reports the progress of the tested log or program while a disk fault is injected. The log or
 * program runs in a child process. Not thread-safe.
 */
public interface RunningProgram {
  /** Returns the number of operations that it has acknowledged so far. */
  long acknowledged();

  /**
   * Returns the number of operations that it has reported as failed; an error exit counts as one.
   */
  long failed();

  /** Returns whether it can still acknowledge anything. */
  boolean works();

  /** Returns whether it has worked for as long as a run without a fault lasts. */
  boolean hasWorkedEnough();

  /** Returns the program's last error message, if any. */
  Optional<String> lastWords();
}
