package org.ackmark.quorum.log;

import java.util.concurrent.Executor;

/**
 * A {@link Workers} implementation backed by two supplied executors; {@code mayBlock} is the same
 * for every thread.
 */
record ExecutorWorkers(Executor completions, Executor background, boolean mayBlock, Runnable closing)
    implements Workers {
  @Override
  public void close() {
    closing.run();
  }
}
