package org.ackmark.results.model;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.function.Function;

/**
 * The commit throughput and per-commit resource usage of one benchmark measurement. A value that
 * was not measured is null.
 *
 * @param commits acknowledged commits
 * @param commitsPerSecond acknowledged commits per second of the measured time
 * @param writesPerCommit write calls, or writes to a memory-mapped file, per commit
 * @param syncsPerCommit syncs per commit, which is below 1 with group commit
 * @param bytesPerCommit bytes written per commit, headers and padding included
 * @param deviceFlushesPerSync flushes that the kernel counted at the device, per sync
 * @param efficiency throughput relative to the raw disk, where 1 is ideal. It equals commits/s × t
 *     ÷ writers, where t is the time that the raw disk needs to write and sync one record from
 *     every writer
 * @param allocatedBytesPerCommit bytes of heap allocated per commit
 * @param deviceBytesPerCommit bytes that the kernel wrote to the block device, per commit: whole
 *     pages, the file system's journal and the writes of other processes included. Since 1.3
 * @param cpuNsPerCommit CPU time, user and system, of the measured processes per commit. Since 1.3
 */
@RecordBuilder
public record Cost(
    Long commits,
    Double commitsPerSecond,
    Double writesPerCommit,
    Double syncsPerCommit,
    Double bytesPerCommit,
    Double deviceFlushesPerSync,
    Double efficiency,
    Double allocatedBytesPerCommit,
    Double deviceBytesPerCommit,
    Double cpuNsPerCommit)
    implements CostBuilder.With {
  private static final Cost NONE = of(null, _ -> null);

  public Cost {
    Checks.atLeast(1, "commits", commits);
    Checks.quantity("commitsPerSecond", commitsPerSecond);
    Checks.quantity("writesPerCommit", writesPerCommit);
    Checks.quantity("syncsPerCommit", syncsPerCommit);
    Checks.quantity("bytesPerCommit", bytesPerCommit);
    Checks.quantity("deviceFlushesPerSync", deviceFlushesPerSync);
    Checks.quantity("efficiency", efficiency);
    Checks.quantity("allocatedBytesPerCommit", allocatedBytesPerCommit);
    Checks.quantity("deviceBytesPerCommit", deviceBytesPerCommit);
    Checks.quantity("cpuNsPerCommit", cpuNsPerCommit);
    if ((commits == null) != (commitsPerSecond == null)) {
      throw new IllegalArgumentException(
          "commits and commitsPerSecond must both be present or both absent");
    }
  }

  public static Cost none() {
    return NONE;
  }

  /** Creates a cost from the value of each metric, which is null if it is unknown. */
  public static Cost of(Long commits, Function<Metric, Double> values) {
    return new Cost(
        commits,
        values.apply(Metric.COMMITS_PER_SECOND),
        values.apply(Metric.WRITES_PER_COMMIT),
        values.apply(Metric.SYNCS_PER_COMMIT),
        values.apply(Metric.BYTES_PER_COMMIT),
        values.apply(Metric.DEVICE_FLUSHES_PER_SYNC),
        values.apply(Metric.EFFICIENCY),
        values.apply(Metric.ALLOCATED_BYTES_PER_COMMIT),
        values.apply(Metric.DEVICE_BYTES_PER_COMMIT),
        values.apply(Metric.CPU_NS_PER_COMMIT));
  }

  /**
   * Creates the cost of a log that does not count writes; {@code syncsPerCommit} is null if it does
   * not count syncs either.
   */
  public static Cost counted(long commits, double commitsPerSecond, Double syncsPerCommit) {
    return new Cost(
        commits, commitsPerSecond, null, syncsPerCommit, null, null, null, null, null, null);
  }

  /** Returns the syncs of all replicas per second; null if they were not counted. */
  public Double syncsPerSecond() {
    return syncsPerCommit == null || commitsPerSecond == null
        ? null
        : Double.valueOf(syncsPerCommit * commitsPerSecond);
  }
}
