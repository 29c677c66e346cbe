package org.ackmark.bench.process;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Handles Ctrl-C during a benchmark. A shutdown hook kills the child processes, then delays JVM
 * exit while the command saves and prints its partial results. Create the instance on the command's
 * thread. The hook stays registered until the instance is closed.
 */
public final class Interruption implements AutoCloseable {
  private static final long TIMEOUT_S = 20;

  /** This class registers a shutdown hook when first used, which fails once the JVM is ending. */
  private static final String REGISTERS_LATE =
      "net.openhft.chronicle.core.io.BackgroundResourceReleaser";

  private final Thread runner = Thread.currentThread();
  private final CountDownLatch written = new CountDownLatch(1);
  private final ExitHook hook = new ExitHook("ackmark-interruption", this::stop);
  private final boolean forceful;
  private boolean requested; // guarded by this

  public Interruption() {
    this(true);
  }

  /**
   * Returns a handler that only records the request: it neither interrupts nor ends any process.
   */
  public static Interruption polled() {
    return new Interruption(false);
  }

  private Interruption(boolean forceful) {
    this.forceful = forceful;
    try {
      Class.forName(REGISTERS_LATE);
    } catch (ClassNotFoundException | LinkageError e) {
      // not on the class path: the variants that need it report that
    }
    hook.add();
  }

  private void stop() {
    synchronized (this) {
      requested = true;
      if (forceful) {
        runner.interrupt();
      }
    }
    if (forceful) {
      ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    }
    try {
      written.await(TIMEOUT_S, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns whether to stop. If so, clears the interrupt status of the calling thread. */
  public synchronized boolean requested() {
    if (requested) {
      Thread.interrupted();
    }
    return requested;
  }

  @Override
  public void close() {
    written.countDown();
    hook.remove();
  }
}
