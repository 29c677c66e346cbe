package org.ackmark.bench.machine.limit;

/**
 * The I/O load that a write-ahead log put on its disk during a measurement. Immutable.
 *
 * @param bytesPerSecond bytes that it wrote, with headers and padding; 0 if not known
 * @param busyShare share of the time that it spent in writes and syncs
 * @param medianSyncNs null if the syncs were not timed, or too few
 * @param maxCallNs the longest write or sync; null if they were not timed
 * @param smallSyncNs median time of a small write and its sync before the measurement; null if not
 *     known
 * @param commitsWait whether an acknowledgement waits for a sync
 * @param mapped whether the log writes to a memory-mapped file, where a sync can write whole folios
 * @param seenWhole false if commits also wait for something unmeasured, such as other replicas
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
    boolean seenWhole) {
  /** Returns the mean time of a sync and the writes before it. There must have been syncs. */
  double meanSyncNs() {
    return busyShare * 1e9 / syncsPerSecond;
  }

  double bytesPerSync() {
    return bytesPerSecond / syncsPerSecond;
  }
}
