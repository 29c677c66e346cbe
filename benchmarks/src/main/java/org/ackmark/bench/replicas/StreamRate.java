package org.ackmark.bench.replicas;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Finds the steady rate of a stream from the times at which its bytes were acknowledged, and says
 * how many bytes must be in flight to fill the link. Pure; not thread-safe.
 *
 * <p>The time is cut into slices. The first never counts, because it holds TCP's slow start and the
 * burst that a shaper allows. The rate is steady once the halves of the last four slices agree.
 */
final class StreamRate {
  /** The number of slices that make up the result. */
  static final int SLICES = 4;

  private static final long MIN_SLICE_NS = 250_000_000;
  private static final int SLICE_ROUND_TRIPS = 4;
  private static final double TOLERANCE = 0.03;

  /** Bytes for twice this time are in flight too, so that a late thread does not idle the link. */
  private static final long SLACK_NS = 50_000_000;

  private static final long MIN_WINDOW_BYTES = 16 << 10;

  /** The network drops messages once 32 MiB wait to be sent. */
  private static final long MAX_WINDOW_BYTES = 24 << 20;

  /** The number of bytes that had been acknowledged at some time. */
  private record Mark(long ns, long bytes) {
    double perSecondSince(Mark earlier) {
      return 1e9 * (bytes - earlier.bytes) / Math.max(1, ns - earlier.ns);
    }
  }

  private final long sliceNs;
  private final long recentNs;
  private final List<Mark> ends = new ArrayList<>(); // the start, and the end of each slice
  private final Deque<Mark> recent = new ArrayDeque<>(); // begins just before the recent time
  private long peakBytes; // the most that arrived within the recent time, in this slice
  private long earlierPeakBytes; // the same in the slice before

  StreamRate(long startNs, long roundTripNs) {
    this.sliceNs = Math.max(MIN_SLICE_NS, SLICE_ROUND_TRIPS * roundTripNs);
    this.recentNs = roundTripNs * 3 / 2 + SLACK_NS;
    ends.add(new Mark(startNs, 0));
    recent.add(ends.getFirst());
  }

  long sliceNs() {
    return sliceNs;
  }

  /** Counts acknowledged bytes, and returns whether they end a slice. */
  boolean acknowledged(long nowNs, int bytes) {
    Mark now = new Mark(nowNs, recent.getLast().bytes + bytes);
    recent.add(now);
    Mark before = recent.removeFirst();
    while (nowNs - recent.getFirst().ns > recentNs) {
      before = recent.removeFirst();
    }
    recent.addFirst(before);
    peakBytes = Math.max(peakBytes, now.bytes - before.bytes);
    if (nowNs - ends.getLast().ns < sliceNs) {
      return false;
    }
    ends.add(now);
    earlierPeakBytes = peakBytes;
    peakBytes = 0;
    return true;
  }

  /**
   * Returns how many bytes to keep in flight. It follows the rate, so it grows faster than TCP's
   * own window, and a narrow link needs as little time to deliver the rest as a wide one.
   */
  long windowBytes() {
    return Math.min(MAX_WINDOW_BYTES, MIN_WINDOW_BYTES + 2 * Math.max(peakBytes, earlierPeakBytes));
  }

  /** Returns whether there are enough slices after the first. */
  boolean isComplete() {
    return ends.size() > SLICES + 1;
  }

  boolean isSteady() {
    return isComplete() && Math.abs(growth()) <= TOLERANCE;
  }

  /** Returns whether the later half of the last slices was faster. They must be complete. */
  boolean isRising() {
    return growth() > TOLERANCE;
  }

  /** Returns whether a longer stream might show a higher rate: it ended faster than its result. */
  boolean mayRise() {
    return !isComplete()
        || (isRising()
            && end(0).perSecondSince(end(SLICES / 2)) > (1 + 2 * TOLERANCE) * bytesPerSecond());
  }

  private double growth() {
    Mark middle = end(SLICES / 2);
    return end(0).perSecondSince(middle) / middle.perSecondSince(end(SLICES)) - 1;
  }

  /**
   * Returns the steady rate. Of an unsteady stream it returns the median of the later slices, which
   * ignores a stall and the rush after it. Returns 0 if nothing was acknowledged.
   */
  long bytesPerSecond() {
    if (isSteady()) {
      return Math.round(end(0).perSecondSince(end(SLICES)));
    }
    if (ends.size() == 1) {
      return Math.round(recent.getLast().perSecondSince(ends.getFirst()));
    }
    List<Double> rates = new ArrayList<>();
    for (int back = 0; back < Math.max(1, (ends.size() - 1) * 2 / 3); back++) {
      rates.add(end(back).perSecondSince(end(back + 1)));
    }
    rates.sort(null);
    return Math.round(rates.get(rates.size() / 2));
  }

  private Mark end(int slicesBack) {
    return ends.get(ends.size() - 1 - slicesBack);
  }
}
