package org.ackmark.bench.machine.limit;

/**
 * The I/O load that a write-ahead log put on its disk during a measurement. Immutable.
 *
 * @param bytesPerSecond the log's write rate, including headers and padding; 0 if not known
 * @param busyShare the fraction of the time that the log spent in writes and syncs
 * @param medianSyncNs the median sync latency; null if syncs were not timed or there were too few
 *     syncs
 * @param maxCallNs the duration of the longest write or sync; null if these calls were not timed
 * @param smallSyncNs the median latency of a small synced write, determined before the measurement;
 *     null if not known
 * @param commitsWait whether an acknowledgement waits for a sync
 * @param mapped whether the log writes to a memory-mapped file, in which case a sync can write
 *     whole folios (groups of pages)
 * @param seenWhole false if commits also wait for something unmeasured, such as other replicas
 * @param shards the number of logs. The rates are their sums, and {@code busyShare} is their mean
 */
public record LogUse(
    double syncsPerSecond,
    double bytesPerSecond,
    double busyShare,
    Long medianSyncNs,
    Long maxCallNs,
    Long smallSyncNs,
    boolean commitsWait,
    boolean mapped,
    boolean seenWhole,
    int shards) {
  /** Returns the mean time of a sync and the writes before it. There must have been syncs. */
  double meanSyncNs() {
    return shards * busyShare * 1e9 / syncsPerSecond;
  }

  double bytesPerSync() {
    return bytesPerSecond / syncsPerSecond;
  }
}
