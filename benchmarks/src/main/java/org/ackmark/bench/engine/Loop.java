package org.ackmark.bench.engine;

import java.io.IOException;

/** How the records of a window are sent: by JMH in a closed loop, or on a schedule. */
public sealed interface Loop permits JmhLoop, RateLoop {
  /**
   * Runs a window whose files are ready, and blocks until it has ended. A failure inside the worker
   * becomes part of the attempt.
   */
  Attempt measure(ReadyWindow ready) throws IOException, InterruptedException;
}
