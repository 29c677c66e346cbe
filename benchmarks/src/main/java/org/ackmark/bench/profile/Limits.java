package org.ackmark.bench.profile;

/**
 * The limits of an observation: it ends after a time, or when the log or the device has written a
 * number of bytes. The warm-up ends after its own time, or at a quarter of the bytes. {@link
 * DeviceAllowance} says where the device may write more. Immutable.
 *
 * @param bytes largest number of bytes that each replica may write while measured
 * @param warmUpNs how long the log runs before it is measured
 */
public record Limits(long timeNs, long bytes, long warmUpNs) {
  /** The defaults for keys that a profile leaves out. */
  public static final Limits DEFAULT = new Limits(2_000_000_000L, 256L << 20, 500_000_000L);

  private static final int WARM_UP_SHARE = 4;

  /** Returns the largest number of bytes that the log may write during the warm-up. */
  public long warmUpBytes() {
    return bytes / WARM_UP_SHARE;
  }
}
