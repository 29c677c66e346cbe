package org.ackmark.bench.crash.driver;

import java.util.List;
import org.ackmark.results.model.Quantities;

/**
 * The exit code, output and duration of one invocation of a crash test driver. Immutable.
 *
 * @param late whether the driver was killed after a timeout, in which case the exit code is
 *     meaningless
 * @param lines the driver's standard output
 * @param said the driver's error message; empty if the driver printed none
 */
record DriverCallResult(boolean late, int exitCode, List<String> lines, String said, long tookNs) {
  DriverCallResult {
    lines = List.copyOf(lines);
  }

  boolean succeeded() {
    return !late && exitCode == 0;
  }

  /** Returns the exit status and error message, to continue a sentence that names the call. */
  String ending() {
    return late
        ? "took longer than "
            + Quantities.exactTime(tookNs)
            + (said.isEmpty() ? "" : "; error output" + reason())
        : "exited with code " + exitCode + reason();
  }

  /** Returns a colon and the error message; empty if there is no message. */
  String reason() {
    return said.isEmpty() ? "" : ": " + said;
  }
}
