package org.ackmark.results.judge.limit;

/**
 * The I/O load that a write-ahead log put on its disk during a measurement. Immutable.
 *
 * @param syncsPerSecond of all shards together, like the next field
 * @param bytesPerSecond the log's write rate, including headers and padding; 0 if not known
 * @param medianSyncNs the median sync latency; null if it was not recorded, or there were too few
 *     syncs
 * @param maxCallNs the duration of the longest write or sync; null if it was not recorded
 * @param mapped whether the log writes to a memory-mapped file, in which case a sync can write
 *     whole folios (groups of pages)
 * @param seenWhole false if commits also wait for something unmeasured, such as other replicas
 */
public record LogUse(
    DiskUse disk,
    double syncsPerSecond,
    double bytesPerSecond,
    Long medianSyncNs,
    Long maxCallNs,
    boolean mapped,
    boolean seenWhole) {}
