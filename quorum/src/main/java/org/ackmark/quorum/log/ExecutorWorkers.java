package org.ackmark.quorum.log;

import java.util.concurrent.Executor;

/**
 * A {@link Workers} implementation backed by two supplied executors. Its {@code mayBlock} method
 * returns a fixed value, regardless of the calling thread.
 */
record ExecutorWorkers(
    Executor completions, Executor background, boolean mayBlock, Runnable closing)
    implements Workers {
  @Override
  public void close() {
    closing.run();
  }
}
