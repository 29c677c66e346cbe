package org.ackmark.quorum.register;

import java.time.Duration;

/**
 * The policy for hedging requests to the replicas of a register. A hedged request goes first to
 * just a quorum of replicas, and to the remaining replicas only if that quorum is slow. Hedging
 * applies to queries and to the write-backs of read repair. A client's writes are never hedged and
 * always go to all replicas. See Dean and Barroso, The Tail at Scale, CACM 56(2), 2013. Cassandra's
 * corresponding setting is {@code speculative_retry}.
 */
public sealed interface Hedging {

  /** Asks all replicas at once: the lowest latency, the most messages. */
  record AllAtOnce() implements Hedging {}

  /**
   * Asks the other replicas after a fixed delay.
   *
   * @param delay longer than zero
   */
  record After(Duration delay) implements Hedging {
    /** Checks the delay. */
    public After {
      requirePositive(delay);
    }
  }

  /**
   * Asks the other replicas after a percentile of the latest response times.
   *
   * @param percent the percentile, 1 to 99
   * @param atFirst the delay until there are enough response times
   */
  record AtPercentile(int percent, Duration atFirst) implements Hedging {
    /** Checks both values. */
    public AtPercentile {
      if (percent < 1 || percent > 99) {
        throw new IllegalArgumentException("percent=" + percent);
      }
      requirePositive(atFirst);
    }
  }

  private static void requirePositive(Duration delay) {
    if (delay.isNegative() || delay.isZero()) {
      throw new IllegalArgumentException("delay=" + delay);
    }
  }
}
