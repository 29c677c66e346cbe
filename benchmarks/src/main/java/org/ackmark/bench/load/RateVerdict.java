package org.ackmark.bench.load;

import java.util.Locale;

/**
 * Decides whether a load kept its rate. No record is in flight when the window begins, so the log
 * fell behind by the records that were due in the window but not acknowledged at its end. Up to 1 %
 * of the due records may be missing, but never more than are due in one second. In a short window 1
 * % is less than what is always in flight, so the records of 50 ms (or ten) are allowed. Pure.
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
        "missed its rate: %.1f %% of what was due was acknowledged in time (needs %.0f %%), and it"
            + " was %,d records, or %.2f s, behind at the end",
        100.0 * acknowledged / Math.max(1, offered),
        100.0 * (offered - allowed()) / Math.max(1, offered),
        behind(),
        (double) behind() / ratePerSecond);
  }
}
