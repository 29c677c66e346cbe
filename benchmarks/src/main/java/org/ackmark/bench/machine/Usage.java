package org.ackmark.bench.machine;

import java.util.OptionalLong;

/**
 * The number of bytes written to a block device, and the CPU time used. An instance holds either
 * the totals read by {@link UsageCounter} or their increase over an interval. When two instances
 * are added or subtracted, a value that is unknown in either instance is unknown in the result.
 *
 * @param deviceBytes bytes written to the block device
 * @param cpuNs CPU time, user and system
 */
public record Usage(OptionalLong deviceBytes, OptionalLong cpuNs) {
  /** The start of a sum. */
  public static final Usage ZERO = new Usage(OptionalLong.of(0), OptionalLong.of(0));

  public static final Usage UNKNOWN = new Usage(OptionalLong.empty(), OptionalLong.empty());

  /** Returns the usage between two readings. A counter that went back was reset, and is absent. */
  public Usage since(Usage earlier) {
    return new Usage(sum(deviceBytes, earlier.deviceBytes, -1), sum(cpuNs, earlier.cpuNs, -1));
  }

  public Usage plus(Usage other) {
    return new Usage(sum(deviceBytes, other.deviceBytes, 1), sum(cpuNs, other.cpuNs, 1));
  }

  /**
   * Returns null if the count is absent or did not change: a device whose statistics are switched
   * off shows the same number forever.
   */
  public Double deviceBytesPer(long commits) {
    return each(deviceBytes, commits);
  }

  /** Returns null if the count is absent, or less than one step of the kernel's clock. */
  public Double cpuNsPer(long commits) {
    return each(cpuNs, commits);
  }

  private static Double each(OptionalLong total, long commits) {
    return total.orElse(0) > 0 && commits > 0 ? (double) total.getAsLong() / commits : null;
  }

  private static OptionalLong sum(OptionalLong one, OptionalLong other, int sign) {
    if (one.isEmpty() || other.isEmpty()) {
      return OptionalLong.empty();
    }
    long sum = one.getAsLong() + sign * other.getAsLong();
    return sum < 0 ? OptionalLong.empty() : OptionalLong.of(sum);
  }
}
