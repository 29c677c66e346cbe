package org.ackmark.bench.replicas.spec;

import org.ackmark.bench.input.Quantity;

/**
 * The latency and bandwidth of the network between two availability zones, or within one zone.
 * Immutable.
 *
 * @param roundTripNs the median round-trip time
 * @param jitterNs how far a round-trip time may deviate from the median in either direction
 * @param bytesPerSecond the bandwidth in each direction; 0 for no limit
 */
public record Route(long roundTripNs, long jitterNs, long bytesPerSecond) {
  /** Returns how long the route is busy with a message of this size. */
  public long sendingNs(int bytes) {
    return bytesPerSecond == 0 ? 0 : Math.ceilDiv(bytes * 1_000_000_000L, bytesPerSecond);
  }

  /** Returns the exact values, such as {@code 2ms +-100us 600MiB/s}. */
  @Override
  public String toString() {
    return Quantity.ofNs(roundTripNs)
        + (jitterNs == 0 ? "" : " +-" + Quantity.ofNs(jitterNs))
        + (bytesPerSecond == 0 ? "" : " " + Quantity.ofBytes(bytesPerSecond) + "/s");
  }
}
