package org.ackmark.bench.measure;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

/**
 * Finds the most CPU time that one thread uses while the writers work, be it theirs or the log's.
 */
public final class BusiestThread {
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final AtomicLong ofEndedNs = new AtomicLong();
  private final Map<Long, Long> beforeNs = new HashMap<>();

  BusiestThread() {}

  void begin() {
    ofEndedNs.set(0);
    beforeNs.clear();
    for (long id : THREADS.getAllThreadIds()) {
      beforeNs.put(id, THREADS.getThreadCpuTime(id));
    }
  }

  /** Must be called last by a thread that lives only while the writers work. Thread-safe. */
  public void threadEnds() {
    ofEndedNs.accumulateAndGet(THREADS.getCurrentThreadCpuTime(), Math::max);
  }

  /** Returns that time since {@link #begin}. */
  long cpuNs() {
    long ofLivingNs =
        LongStream.of(THREADS.getAllThreadIds())
            .map(id -> THREADS.getThreadCpuTime(id) - beforeNs.getOrDefault(id, 0L))
            .max()
            .orElse(0);
    return Math.max(ofLivingNs, ofEndedNs.get());
  }
}
