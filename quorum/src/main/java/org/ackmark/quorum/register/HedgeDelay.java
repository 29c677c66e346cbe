package org.ackmark.quorum.register;

import java.util.Arrays;

/**
 * Computes the delay for hedged requests. A hedged request goes first to just a quorum of replicas,
 * and goes to the remaining replicas if the quorum has not answered after this delay. The delay is
 * either fixed, or a periodically updated percentile of recent response times. Thread-safe.
 */
final class HedgeDelay {
  /** Large enough that several response times lie above the 99th percentile. */
  private static final int WINDOW = 256;

  private static final int BETWEEN = 16;

  private final int percent;
  private final long[] latest = new long[WINDOW]; // guarded by this
  private long observed; // guarded by this
  private volatile long delayNs; // written under this

  /**
   * Creates a delay that follows the percentile, or stays at {@code atFirstNs} if the percentile is
   * 0.
   */
  HedgeDelay(int percent, long atFirstNs) {
    this.percent = percent;
    this.delayNs = atFirstNs;
  }

  static HedgeDelay of(Hedging hedging) {
    return switch (hedging) {
      case Hedging.AllAtOnce _ -> new HedgeDelay(0, 0);
      case Hedging.After after -> new HedgeDelay(0, after.delay().toNanos());
      case Hedging.AtPercentile at -> new HedgeDelay(at.percent(), at.atFirst().toNanos());
    };
  }

  /** The delay in nanoseconds; 0 to ask all replicas at once. */
  long delayNs() {
    return delayNs;
  }

  /** Notes how long one answer took. */
  void observed(long latencyNs) {
    if (percent > 0) {
      synchronized (this) {
        latest[(int) (observed++ % WINDOW)] = latencyNs;
        if (observed % BETWEEN == 0) {
          delayNs = Math.max(1, percentile());
        }
      }
    }
  }

  /** Returns the percentile by the nearest-rank method. */
  private long percentile() {
    int count = (int) Math.min(observed, WINDOW);
    long[] sorted = Arrays.copyOf(latest, count);
    Arrays.sort(sorted);
    return sorted[Math.ceilDiv(count * percent, 100) - 1];
  }
}
