package org.ackmark.bench.session;

import java.util.Locale;
import org.ackmark.results.model.Quantities;

/**
 * The change in the disk's raw latency between the start and the end of one round of measurements.
 * If the change exceeds {@code limitPercent}, the results of that round are kept but are marked as
 * unreliable ("disturbed").
 *
 * @param percent the change in the median latency of a 4 KiB write and sync; 0 if unknown
 */
public record Disturbance(double percent, int limitPercent) {
  /** The limit for observations that run one after another; recorded with each run. */
  public static final int MAX_PERCENT = 30;

  /**
   * The limit for arms that alternate in time slices, so that each gets the same share of a faster
   * or slower device. A device that changes more counts as a different one. Recorded with each run.
   */
  public static final int MAX_TIME_SLICED_PERCENT = 100;

  /** Returns the change between two medians of the reference write; either may be null. */
  public static Disturbance between(Long beforeNs, Long afterNs, int limitPercent) {
    if (beforeNs == null || afterNs == null) {
      return new Disturbance(0, limitPercent);
    }
    double ratio = (double) afterNs / beforeNs;
    double sign = Math.signum(ratio - 1);
    return new Disturbance(sign * 100 * (Math.max(ratio, 1 / ratio) - 1), limitPercent);
  }

  public boolean exceedsLimit() {
    return Math.abs(percent) > limitPercent;
  }

  public String reason() {
    return "the device became %s during this block (limit %s %%)".formatted(change(), limitPercent);
  }

  /** Returns {@code 50 % slower} or {@code 23 times as fast}. */
  private String change() {
    double times = 1 + Math.abs(percent) / 100;
    return times < 2
        ? String.format(
            Locale.ROOT, "%.0f %% %s", Math.abs(percent), percent > 0 ? "slower" : "faster")
        : Quantities.times(times) + " times as " + (percent > 0 ? "slow" : "fast");
  }
}
