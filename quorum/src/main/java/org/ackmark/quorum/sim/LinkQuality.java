package org.ackmark.quorum.sim;

import java.time.Duration;

/**
 * The delay, loss rate and duplication rate of simulated network links. The delay of each message
 * is uniformly distributed between a minimum and a maximum. Messages can therefore be reordered,
 * unless the minimum equals the maximum.
 *
 * @param minDelayNs the shortest delay
 * @param maxDelayNs the longest delay
 * @param lossPercent percentage of messages that are lost
 * @param duplicationPercent percentage of messages that arrive twice
 */
public record LinkQuality(
    long minDelayNs, long maxDelayNs, int lossPercent, int duplicationPercent) {

  /** Validates the arguments. */
  public LinkQuality {
    if (minDelayNs < 0 || maxDelayNs < minDelayNs) {
      throw new IllegalArgumentException("minDelayNs=" + minDelayNs + " maxDelayNs=" + maxDelayNs);
    }
    requirePercent("lossPercent", lossPercent);
    requirePercent("duplicationPercent", duplicationPercent);
  }

  private static void requirePercent(String name, int value) {
    if (value < 0 || value > 100) {
      throw new IllegalArgumentException(name + "=" + value);
    }
  }

  /** Returns links on which each message takes exactly this time, and arrives. */
  public static LinkQuality steady(Duration delay) {
    return new LinkQuality(delay.toNanos(), delay.toNanos(), 0, 0);
  }

  /** Returns links on which each message takes a time between the limits, and arrives. */
  public static LinkQuality between(Duration min, Duration max) {
    return new LinkQuality(min.toNanos(), max.toNanos(), 0, 0);
  }

  /** Returns a copy with another percentage of lost messages. */
  public LinkQuality withLossPercent(int value) {
    return new LinkQuality(minDelayNs, maxDelayNs, value, duplicationPercent);
  }

  /** Returns a copy with another percentage of duplicated messages. */
  public LinkQuality withDuplicationPercent(int value) {
    return new LinkQuality(minDelayNs, maxDelayNs, lossPercent, value);
  }
}
