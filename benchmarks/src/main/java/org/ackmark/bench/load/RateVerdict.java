package org.ackmark.bench.load;

import java.util.Locale;

/**
 * Decides whether a log sustained the target rate, from its backlog: the records scheduled in the
 * measurement window but not acknowledged by its end. The window starts with no backlog. The
 * allowed backlog is 1 % of the scheduled records, capped at one second's worth. At least 50 ms'
 * worth or ten records are allowed, because some records are always in flight. Has no side effects.
 *
 * @param ratePerSecond the offered rate
 * @param offered number of records due in the window
 * @param acknowledged number of records acknowledged in the window
 */
record RateVerdict(long ratePerSecond, long offered, long acknowledged) {
  private static final long LATE_PERCENT = 1;

  /** A log that acknowledges ten records at once always has up to ten in flight. */
  private static final long ALWAYS_ALLOWED = 10;

  private static final long SHORT_PER_SECOND = 20; // 50 ms

  /** Returns how many records were due but not acknowledged at the end. */
  long behind() {
    return offered - acknowledged;
  }

  boolean missed() {
    return behind() > allowed();
  }

  private long allowed() {
    long usual = Math.min(offered * LATE_PERCENT / 100, ratePerSecond);
    return Math.max(usual, Math.max(ratePerSecond / SHORT_PER_SECOND, ALWAYS_ALLOWED));
  }

  /** Describes how the load missed its rate. */
  String reason() {
    return String.format(
        Locale.ROOT,
        "missed its rate: %.1f %% of the scheduled records were acknowledged in time (needs %.0f"
            + " %%); the final backlog was %,d records, or %.2f s",
        100.0 * acknowledged / Math.max(1, offered),
        100.0 * (offered - allowed()) / Math.max(1, offered),
        behind(),
        (double) behind() / ratePerSecond);
  }
}
