package org.ackmark.results;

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
    Double cpuNsPerCommit) {
  /** The name of the further metric for the bytes between all replicas, in both directions. */
  public static final String WIRE_BYTES_PER_COMMIT = "wireBytesPerCommit";

  private static final Cost NONE = new Cost(null, null, null, null, null, null, null, null);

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

  /** Creates a cost without device bytes and CPU time. */
  public Cost(
      Long commits,
      Double commitsPerSecond,
      Double writesPerCommit,
      Double syncsPerCommit,
      Double bytesPerCommit,
      Double deviceFlushesPerSync,
      Double efficiency,
      Double allocatedBytesPerCommit) {
    this(
        commits,
        commitsPerSecond,
        writesPerCommit,
        syncsPerCommit,
        bytesPerCommit,
        deviceFlushesPerSync,
        efficiency,
        allocatedBytesPerCommit,
        null,
        null);
  }

  public static Cost none() {
    return NONE;
  }

  /**
   * Creates a cost from counts over a duration.
   *
   * @throws IllegalArgumentException if there was no commit or no time: that is a failed
   *     observation, not one of zero cost
   */
  public static Cost of(long commits, long durationNs, long writes, long syncs, long bytes) {
    Checks.atLeast(1, "commits", commits);
    Checks.atLeast(1, "durationNs", durationNs);
    return new Cost(
        commits,
        commits * 1e9 / durationNs,
        (double) writes / commits,
        (double) syncs / commits,
        (double) bytes / commits,
        null,
        null,
        null);
  }

  /**
   * Creates the cost of a log that does not count writes; {@code syncsPerCommit} is null if it does
   * not count syncs either.
   */
  public static Cost counted(long commits, double commitsPerSecond, Double syncsPerCommit) {
    return new Cost(commits, commitsPerSecond, null, syncsPerCommit, null, null, null, null);
  }

  /** Returns a copy with the metrics that a log does not count itself; null where unknown. */
  public Cost with(Double deviceFlushesPerSync, Double efficiency, Double allocatedBytesPerCommit) {
    return new Cost(
        commits,
        commitsPerSecond,
        writesPerCommit,
        syncsPerCommit,
        bytesPerCommit,
        deviceFlushesPerSync,
        efficiency,
        allocatedBytesPerCommit,
        deviceBytesPerCommit,
        cpuNsPerCommit);
  }

  /** Returns a copy with the usage that the kernel counted; null where unknown. */
  public Cost withUsage(Double deviceBytesPerCommit, Double cpuNsPerCommit) {
    return new Cost(
        commits,
        commitsPerSecond,
        writesPerCommit,
        syncsPerCommit,
        bytesPerCommit,
        deviceFlushesPerSync,
        efficiency,
        allocatedBytesPerCommit,
        deviceBytesPerCommit,
        cpuNsPerCommit);
  }
}
