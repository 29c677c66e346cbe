package org.ackmark.bench.engine;

import java.util.Locale;

/**
 * Decides whether a log sustained the target rate of a load test. The decision is based on the
 * backlog: the records that were scheduled during the measurement window but were not acknowledged
 * by its end. Has no side effects.
 *
 * <p>The window starts with no backlog. The backlog at its end is limited to 1 % of the scheduled
 * records or one second's worth of records, whichever is smaller.
 *
 * <p>Some records are always in flight, so the limit is never set below ten records or below 50 ms'
 * worth of records. In a window of under a second that shrinks to as little as 25 ms, so that half
 * a second shows the same overload as a whole one. Those that are still in transit, on a long link
 * or a slow disk, do not count.
 *
 * @param ratePerSecond the target rate
 * @param offered number of records due in the window
 * @param acknowledged number of records acknowledged in the window, or while its last burst drains
 * @param transitNs how long a commit can take without any backlog
 */
record RateVerdict(long ratePerSecond, long offered, long acknowledged, long transitNs) {
  private static final long LATE_PERCENT = 1;

  /** A log that acknowledges ten records at once always has up to ten in flight. */
  private static final long ALWAYS_ALLOWED = 10;

  private static final long SHORT_SHARE = 20; // 50 ms of a second

  /** Returns how many records were due but not acknowledged at the end. */
  long behind() {
    return offered - acknowledged;
  }

  boolean missed() {
    return behind() > allowed();
  }

  private long allowed() {
    long usual = Math.min(offered * LATE_PERCENT / 100, ratePerSecond);
    long chance = Math.round(3 * Math.sqrt((double) inTransit())); // of random arrivals
    long brief = Math.clamp(offered, ratePerSecond / 2, ratePerSecond) / SHORT_SHARE;
    long late = Math.max(usual, Math.max(brief, chance));
    return Math.max(inTransit() + late, ALWAYS_ALLOWED);
  }

  /** By Little's law, but no more than the log has shown that it acknowledges. */
  private long inTransit() {
    return Math.min((long) (transitNs / 1e9 * ratePerSecond), acknowledged);
  }

  /** Describes how the load missed its rate. */
  String reason() {
    return String.format(
        Locale.ROOT,
        "missed its rate: %.1f %% of the scheduled records were acknowledged in time (%.0f %%"
            + " required); the final backlog was %,d records, or %.2f s of load",
        100.0 * acknowledged / Math.max(1, offered),
        100.0 * (offered - allowed()) / Math.max(1, offered),
        behind(),
        (double) behind() / ratePerSecond);
  }
}
