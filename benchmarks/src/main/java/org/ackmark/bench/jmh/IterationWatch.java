package org.ackmark.bench.jmh;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.bench.process.HelperThread;

/**
 * Watches a running iteration from its own thread. Closes the meter at the iteration's size limit
 * and, if a series is recorded, takes the times of each interval, so that a drift within an
 * observation shows.
 */
final class IterationWatch {
  private static final long POLL_INTERVAL_NS =
      5_000_000; // each poll takes processor time from the log
  private static final long IDLE_POLL_INTERVAL_NS =
      50_000_000; // or from another log during its turn

  /** The device's count costs more than the log's, so only every fourth poll reads it. */
  private static final int POLLS_PER_DEVICE_COUNT = 4;

  /** With more writers, taking their times would disturb them, so they get a single interval. */
  private static final int MAX_WRITERS_FOR_SERIES = 16;

  private static final ThreadMXBean THREADS =
      ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

  private final Meter meter;
  private final long intervalNs; // 0: no series
  private final HelperThread thread;
  private volatile boolean sawEnd;
  private long allocatedBytes; // written by the thread, read when it has ended

  IterationWatch(Meter meter, long intervalNs) {
    this.meter = meter;
    this.intervalNs = intervalNs;
    this.thread = new HelperThread("ackmark-watch", this::poll).start();
  }

  private void poll(HelperThread self) {
    Instant startedAt = Instant.now();
    long startNs = System.nanoTime();
    for (long polls = 1; !self.stopped(); polls++) {
      LockSupport.parkNanos(sawEnd || meter.pausing() ? IDLE_POLL_INTERVAL_NS : POLL_INTERVAL_NS);
      if (!sawEnd && meter.isFull(polls % POLLS_PER_DEVICE_COUNT == 0)) {
        sawEnd = true;
        meter.close();
        LockSupport.parkNanos(IDLE_POLL_INTERVAL_NS); // for the operations in flight
        meter.idle();
      }
      if (intervalNs > 0
          && System.nanoTime() - startNs >= intervalNs
          && meter.writerCount() <= MAX_WRITERS_FOR_SERIES) {
        meter.takeInterval(startedAt);
        startedAt = Instant.now();
        startNs = System.nanoTime();
      }
    }
    meter.takeInterval(startedAt);
    allocatedBytes = THREADS.getCurrentThreadAllocatedBytes();
  }

  boolean sawEnd() {
    return sawEnd;
  }

  /** Stops the thread, and returns how many bytes of heap it has allocated. */
  long stop() {
    thread.stop();
    return allocatedBytes;
  }
}
