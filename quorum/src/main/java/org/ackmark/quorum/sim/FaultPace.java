package org.ackmark.quorum.sim;

import java.time.Duration;

/**
 * The frequency, duration and size of the faults that a {@link FaultPlan} injects.
 *
 * @param everyNs mean time between two faults
 * @param lastingNs the longest duration of a fault; durations are uniformly distributed up to this
 *     value
 * @param slownessNs additional delay of a slow link
 * @param skewMicros the largest error of a clock, in either direction
 */
public record FaultPace(long everyNs, long lastingNs, long slownessNs, long skewMicros) {
  /** Validates the arguments. */
  public FaultPace {
    if (everyNs < 1 || lastingNs < 1 || slownessNs < 1 || skewMicros < 1) {
      throw new IllegalArgumentException(
          "everyNs=%s lastingNs=%s slownessNs=%s skewMicros=%s: each value must be at least 1"
              .formatted(everyNs, lastingNs, slownessNs, skewMicros));
    }
  }

  /**
   * Returns a pace with these times, 20 ms of delay for slow links and up to 100 ms of error for
   * clocks.
   */
  public static FaultPace of(Duration every, Duration lasting) {
    return new FaultPace(every.toNanos(), lasting.toNanos(), 20_000_000, 100_000);
  }
}
