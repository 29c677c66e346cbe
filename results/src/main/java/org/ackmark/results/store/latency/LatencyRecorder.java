package org.ackmark.results.store.latency;

import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.SingleWriterRecorder;

/**
 * Records latencies on one thread while another thread collects them, interval by interval.
 *
 * <p>Only one thread may call {@link #record}, which never blocks, and only one other thread may
 * call {@link #take}. Each recorder uses about 0.8 MB of memory, so a run with hundreds of writer
 * threads needs a larger heap.
 */
public final class LatencyRecorder {
  private final SingleWriterRecorder recorder =
      new SingleWriterRecorder(LatencyHistogram.LONGEST_NS, LatencyHistogram.DIGITS);

  /** Incremented by the recording thread, reset by the collecting thread. */
  private final AtomicLong clamped = new AtomicLong();

  private Histogram recycled; // used only by the collecting thread

  /** Records one time in nanoseconds; more than one hour counts as one hour, and as clamped. */
  public void record(long ns) {
    if (ns > LatencyHistogram.LONGEST_NS) {
      clamped.incrementAndGet();
    }
    recorder.recordValue(Math.min(ns, LatencyHistogram.LONGEST_NS));
  }

  /** Returns the values recorded since the last call. */
  public LatencyHistogram take() {
    LatencyHistogram taken = new LatencyHistogram();
    takeInto(taken);
    return taken;
  }

  /** Adds the values recorded since the last call. Only the first call allocates. */
  public void takeInto(LatencyHistogram sum) {
    recycled = recorder.getIntervalHistogram(recycled);
    sum.add(recycled, clamped.getAndSet(0));
  }
}
