package org.ackmark.bench.machine.trace;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Wraps a tracefs instance and removes it on JVM shutdown, including Ctrl-C. The shutdown hook
 * first gives the caller a grace period to read the remaining events and close the instance.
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
      throw new IOException("can't start tracing while Ackmark is shutting down", e);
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
      System.err.println(
          "could not remove the tracefs instance (the next trace will remove it): "
              + e.getMessage());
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
