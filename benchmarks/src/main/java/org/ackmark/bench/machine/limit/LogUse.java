package org.ackmark.bench.machine.limit;

/**
 * The load that a log put on its device during a measurement. Immutable.
 *
 * @param bytesPerSecond bytes that it wrote, with headers and padding; 0 if not known
 * @param busyShare share of the time that it spent in writes and syncs
 * @param medianSyncNs null if the syncs were not timed, or too few
 * @param maxCallNs the longest write or sync; null if they were not timed
 * @param smallSyncNs median time of a small write and its sync before the measurement; null if not
 *     known
 * @param commitsWait whether an acknowledgement waits for a sync
 * @param mapped whether it stores into a mapping, whose syncs can write whole folios
 * @param seenWhole false if commits also wait for what was not measured, such as other replicas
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
