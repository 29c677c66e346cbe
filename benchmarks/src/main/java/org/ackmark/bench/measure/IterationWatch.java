package org.ackmark.bench.measure;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.bench.process.HelperThread;

/**
 * Monitors a benchmark iteration on a background thread. It updates the time series of throughput
 * and latency, and stops the writers when they have written the maximum number of bytes allowed.
 */
final class IterationWatch {
  /** Each poll takes CPU time from the log, or from another log during its turn. */
  private static final long POLL_INTERVAL_NS = 5_000_000;

  private static final long IDLE_POLL_INTERVAL_NS = 50_000_000;

  /** The device's count costs far more than the log's, so few polls read it. */
  private static final int POLLS_PER_DEVICE_COUNT = 20;

  private static final ThreadMXBean THREADS =
      ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

  private final Targets shards;
  private final WriterGroup group;
  private final UsageMeter usage;
  private final ByteLimit limit;
  private final TimeSeries series;
  private final Runnable atLimit;
  private final long loggedBefore;
  private HelperThread thread; // null until the writers first work
  private volatile boolean sawEnd;
  private long allocatedBytes; // written by the thread, read when it has ended

  IterationWatch(
      Targets shards,
      WriterGroup group,
      UsageMeter usage,
      ByteLimit limit,
      TimeSeries series,
      Runnable atLimit) {
    this.atLimit = atLimit;
    this.shards = shards;
    this.group = group;
    this.usage = usage;
    this.limit = limit;
    this.series = series;
    this.loggedBefore = shards.loggedBytes();
  }

  /** Called just before the writers start. */
  void resume() {
    if (thread == null) {
      series.start();
      thread = new HelperThread("ackmark-watch", this::poll).start();
    } else {
      thread.wake();
    }
  }

  private void poll(HelperThread self) {
    long workedNs = 0;
    for (long polls = 1; !self.stopped(); polls++) {
      boolean working = group.isOpen();
      long startNs = System.nanoTime();
      LockSupport.parkNanos(POLL_INTERVAL_NS);
      workedNs += working && group.isOpen() ? System.nanoTime() - startNs : 0;
      if (group.isOpen()
          && workedNs >= limit.minNs()
          && isFull(polls % POLLS_PER_DEVICE_COUNT == 0)) {
        sawEnd = true;
        atLimit.run();
        group.setOpen(false);
        LockSupport.parkNanos(IDLE_POLL_INTERVAL_NS); // for the operations in flight
        usage.stopCpu();
      }
      series.poll();
      if (!group.isOpen() && !self.stopped()) {
        LockSupport.parkNanos(IDLE_POLL_INTERVAL_NS);
      }
    }
    allocatedBytes = THREADS.getCurrentThreadAllocatedBytes();
  }

  private boolean isFull(boolean askDevice) {
    return limit.loggedBytes() < Long.MAX_VALUE
        && limit.isReached(
            shards.loggedBytes() - loggedBefore, askDevice ? usage::deviceBytes : () -> 0);
  }

  boolean sawEnd() {
    return sawEnd;
  }

  /** Stops the thread, and returns how many bytes of heap it has allocated. */
  long stop() {
    if (thread != null) {
      thread.stop();
    }
    return allocatedBytes;
  }
}
