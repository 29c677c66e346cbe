package org.ackmark.wal.store;

import java.time.Duration;

/**
 * A log retention policy, which decides how much of the log may be deleted once a snapshot is
 * durable. Whatever the policy decides, the store never deletes records that the durable snapshot
 * does not cover. Implementations are stateless and are not called concurrently.
 */
@FunctionalInterface
public interface LowWaterMark {
  /**
   * Returns the first LSN to keep.
   *
   * @param snapshotLsn the last record that the newest durable snapshot holds; 0 when there is none
   * @param ages when the store applied which records
   */
  long firstKeptLsn(long snapshotLsn, LogAges ages);

  /** Returns a rule that keeps only records that are in no snapshot. */
  static LowWaterMark atSnapshot() {
    return (snapshotLsn, ages) -> snapshotLsn + 1;
  }

  /**
   * Returns a rule that keeps every record for at least {@code age}, and longer while no snapshot
   * holds it. Use it for followers that read the log, or to inspect past records. Ages count from
   * the latest opening of the store.
   */
  static LowWaterMark keeping(Duration age) {
    long ageNs = age.toNanos();
    return (snapshotLsn, ages) -> Math.min(snapshotLsn, ages.lsnOlderThan(ageNs)) + 1;
  }
}
