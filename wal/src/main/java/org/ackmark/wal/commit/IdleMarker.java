package org.ackmark.wal.commit;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.ackmark.wal.thread.Joining;

/**
 * A background thread that writes the durable LSN into the log when the log becomes idle. This
 * marker entry proves to recovery that the last records were synced. Without it, recovery would
 * mistake corruption of those records for an incomplete write (a torn tail). The marker is not
 * synced. The thread starts with the first append, because a log that is only read does not need
 * it.
 *
 * <p>If the log fails, this thread wakes all waiters before exiting. The thread that detected the
 * failure normally wakes them, but it may have run out of stack or heap.
 */
final class IdleMarker {
  /** The longest time for which a failure can go unnoticed. */
  private static final long MAX_PAUSE_NS = 100_000_000;

  private final LogCore core;
  private final Progress progress;
  private final CountDownLatch closed = new CountDownLatch(1);
  private boolean watching; // written under this; a thread that reads an old value checks again
  private Thread thread; // guarded by this; null until it is needed

  IdleMarker(LogCore core) {
    this.core = core;
    this.progress = core.progress();
  }

  /** Starts the thread unless it runs. If that is not possible, it throws and changes nothing. */
  void watch() {
    if (!watching) {
      start();
    }
  }

  private synchronized void start() {
    if (thread == null && closed.getCount() > 0) {
      thread = LogThreads.start("ackmark-marks", this::work);
    }
    watching = true;
  }

  private void work() {
    try {
      markWhileWorking();
    } catch (Throwable e) {
      progress.fault.thrown = e;
    }
    Throwable thrown = progress.fault.thrown;
    while (thrown != null && !progress.fail(thrown)) {
      Parking.nap();
    }
  }

  private void markWhileWorking() throws IOException {
    long seen = -1;
    while (worksAfter(core.options().idleMarkNs())) {
      long appended = progress.appendedLsn();
      if (appended == seen) {
        core.markIfBehind();
      }
      seen = appended;
    }
  }

  private boolean worksAfter(long ns) {
    for (long leftNs = ns; leftNs > 0; leftNs -= MAX_PAUSE_NS) {
      if (closesWithin(Math.min(leftNs, MAX_PAUSE_NS)) || !progress.isWorking()) {
        return false;
      }
    }
    return true;
  }

  private boolean closesWithin(long ns) {
    try {
      return closed.await(ns, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      return false; // no thread interrupts this one to stop it; close does that
    }
  }

  void close() {
    Thread started;
    synchronized (this) {
      closed.countDown();
      started = thread;
    }
    if (started != null) {
      Joining.uninterruptibly(started);
    }
  }
}
