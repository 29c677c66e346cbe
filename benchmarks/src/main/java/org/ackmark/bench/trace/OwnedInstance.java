package org.ackmark.bench.trace;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.ackmark.bench.process.ExitHook;
import org.ackmark.bench.process.Tasks;

/**
 * Wraps a tracefs instance and removes it on JVM shutdown, including Ctrl-C. The shutdown hook
 * first gives the caller a grace period to read the remaining events and close the instance.
 */
final class OwnedInstance implements AutoCloseable {
  private static final long GRACE_S = 5;

  private final CountDownLatch closed = new CountDownLatch(1);
  private final ExitHook atExit;
  private volatile TraceInstance instance;

  OwnedInstance(Tracefs tracefs, Set<String> calls) throws IOException {
    atExit = removeAtExit(this::removeAfterGrace);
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

  private void removeAfterGrace() throws IOException, InterruptedException {
    if (!closed.await(GRACE_S, TimeUnit.SECONDS) && instance != null) {
      instance.close();
    }
  }

  /** Arranges for the removal of an instance, which must be created only afterwards. */
  static ExitHook removeAtExit(Tasks.Task removal) throws IOException {
    ExitHook hook = new ExitHook("remove-trace", () -> remove(removal));
    try {
      hook.add();
      return hook;
    } catch (IllegalStateException e) {
      throw new IOException("can't start tracing while Ackmark is shutting down", e);
    }
  }

  private static void remove(Tasks.Task removal) {
    try {
      removal.run();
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
      atExit.remove();
    }
  }
}
