package org.ackmark.bench.watch;

import java.util.Set;
import org.HdrHistogram.Histogram;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.results.judge.watch.FileFamily.Calls;
import org.ackmark.results.model.Latency;
import org.ackmark.results.store.latency.LatencyHistogram;

/**
 * Accumulates latency and size histograms for either the writes or the syncs on one group of traced
 * files.
 */
final class CallSums {
  private static final int DIGITS = 3;

  /** A signal interrupts a call with {@code EINTR}, or the kernel's own {@code ERESTARTSYS}. */
  private static final Set<Long> NO_FAILURES = Set.of(FileCall.UNFINISHED, -4L, -512L);

  // Both are null until the first call: many families are only written, or only synced.
  private LatencyHistogram times;
  private Histogram sizes;
  private long failed;
  private long totalNs;

  void add(FileCall call, long bytes) {
    if (times == null) {
      times = new LatencyHistogram();
      sizes = new Histogram(DIGITS);
    }
    long ns = Math.max(0, call.endNs() - call.startNs());
    times.record(ns);
    sizes.recordValue(bytes);
    totalNs += ns;
    failed += call.failed() && !NO_FAILURES.contains(call.result()) ? 1 : 0;
  }

  long count() {
    return times == null ? 0 : times.count();
  }

  long totalNs() {
    return totalNs;
  }

  Calls result() {
    return times == null
        ? new Calls(0, 0, 0, Latency.none(), null, null)
        : new Calls(count(), failed, totalNs, times.latency(), size(50), size(99));
  }

  /** Returns the lower end of the histogram's bucket, so that 8 KiB stays 8,192 bytes. */
  private long size(double percentile) {
    return sizes.lowestEquivalentValue(sizes.getValueAtPercentile(percentile));
  }
}
