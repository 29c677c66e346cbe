package org.ackmark.bench.process;

import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.ackmark.wal.thread.Joining;

/**
 * A background thread that runs alongside the benchmark threads. It is stopped by a flag, never by
 * an interrupt.
 */
public final class HelperThread {
  private final Thread thread;
  private volatile boolean stopped;

  /** Creates a thread for {@code work}, which must end soon after {@link #stopped} becomes true. */
  public HelperThread(String name, Consumer<HelperThread> work) {
    thread = Thread.ofPlatform().daemon().name(name).unstarted(() -> work.accept(this));
  }

  public HelperThread start() {
    thread.start();
    return this;
  }

  public boolean stopped() {
    return stopped;
  }

  /** Ends the present or the next park of the thread. */
  public void wake() {
    LockSupport.unpark(thread);
  }

  /** Ends the work and waits for the thread, even if the caller is interrupted. */
  public void stop() {
    stopped = true;
    LockSupport.unpark(thread);
    Joining.uninterruptibly(thread);
  }
}
