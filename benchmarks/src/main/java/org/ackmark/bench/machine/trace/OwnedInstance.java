package org.ackmark.bench.machine.trace;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * An instance that is removed when this process ends, also by Ctrl-C. Its user first gets some time
 * to read the last events and close it.
 */
final class OwnedInstance implements AutoCloseable {
  private static final long GRACE_S = 5;

  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread atExit = new Thread(this::removeAtExit, "remove-trace");
  private volatile TraceInstance instance;

  OwnedInstance(Tracefs tracefs, Set<String> calls) throws IOException {
    try {
      Runtime.getRuntime().addShutdownHook(atExit);
    } catch (IllegalStateException e) {
      throw new IOException("this process is ending", e);
    }
    try {
      instance = new TraceInstance(tracefs, calls);
    } finally {
      if (instance == null) {
        close();
      }
    }
  }

  TraceInstance instance() {
    return instance;
  }

  private void removeAtExit() {
    try {
      if (!closed.await(GRACE_S, TimeUnit.SECONDS) && instance != null) {
        instance.close();
      }
    } catch (IOException | InterruptedException e) {
      System.err.println("could not remove the trace; the next one will: " + e.getMessage());
    }
  }

  @Override
  public void close() throws IOException {
    try {
      if (instance != null) {
        instance.close();
      }
    } finally {
      closed.countDown();
      try {
        Runtime.getRuntime().removeShutdownHook(atExit);
      } catch (IllegalStateException e) {
        // This process is ending, and the hook finds nothing left to do.
      }
    }
  }
}
