package org.ackmark.bench.machine;

import java.lang.management.ManagementFactory;
import java.util.stream.LongStream;

/**
 * How long a thread has had work: it ran, or waited for a CPU. Immutable.
 *
 * @param atNs when this was read, by the clock of the thread's JVM
 */
public record ThreadTime(long atNs, long busyNs) {
  /** Reads the calling platform thread's time. Not every kernel counts the wait for a CPU. */
  public static ThreadTime ofThisThread() {
    String line = KernelFiles.live().proc("thread-self/schedstat").orElse("");
    long busyNs = LongStream.of(KernelFiles.numbers(line)).limit(2).sum();
    return new ThreadTime(
        System.nanoTime(),
        busyNs > 0 ? busyNs : ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
  }

  /** Returns the share of the time since an earlier reading in which the thread had work. */
  public double busyShareSince(ThreadTime earlier) {
    return (double) (busyNs - earlier.busyNs) / Math.max(1, atNs - earlier.atNs);
  }
}
