package org.ackmark.bench.crash.catalogue;

import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Stops a log at its first failed write or sync, after which its files are unknown. Thread-safe.
 */
final class FailStop {
  interface Step {
    void run() throws IOException;
  }

  private volatile IOException failure;

  void check() throws IOException {
    if (failure != null) {
      throw new IOException("the log has failed: " + failure.getMessage(), failure);
    }
  }

  void attempt(Step step) throws IOException {
    check();
    try {
      step.run();
    } catch (IOException e) {
      failure = e;
    } catch (UncheckedIOException e) {
      failure = e.getCause();
    }
    check();
  }
}
