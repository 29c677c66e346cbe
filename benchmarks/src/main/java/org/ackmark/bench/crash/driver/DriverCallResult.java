package org.ackmark.bench.crash.driver;

import java.util.List;
import org.ackmark.results.Quantities;

/**
 * The exit code, output and duration of one invocation of a crash test driver. Immutable.
 *
 * @param late whether it was killed after a timeout; its exit code means nothing then
 * @param lines its standard output
 * @param said its error message; empty if it printed nothing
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
