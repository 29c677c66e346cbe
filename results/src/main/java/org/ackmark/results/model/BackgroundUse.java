package org.ackmark.results.model;

import java.util.List;

/**
 * What background I/O, such as a checkpoint, did during a measurement of a log. Immutable.
 *
 * @param bytesPerSecond the mean rate of its writes
 * @param targetBytesPerSecond the rate that it was asked for
 * @param bursts the first 200, from their first write to the end of their last sync; empty for
 *     steady writes
 * @param duringBursts the times of the commits that overlapped a burst
 * @param disks how its disk is related to the log's
 * @param problem why it was not the load that was asked for; absent if it was
 */
public record BackgroundUse(
    long writtenBytes,
    long readBytes,
    double bytesPerSecond,
    double targetBytesPerSecond,
    List<Burst> bursts,
    Latency duringBursts,
    Disks disks,
    String problem) {
  /** Times since the start of the measurement. */
  public record Burst(long startNs, long endNs) {}

  /** The relation between the disks of two directories. */
  public enum Disks implements Labelled {
    SAME,
    /** Two devices, but at least one is a loop device, and both end on the same disk. */
    SAME_BELOW,
    SEPARATE,
    /** The second directory is in memory, or drops its syncs. */
    NO_DISK,
    UNKNOWN
  }

  public BackgroundUse {
    bursts = List.copyOf(Checks.present("bursts", bursts));
    Checks.present("duringBursts", duringBursts);
    Checks.present("disks", disks);
  }
}
