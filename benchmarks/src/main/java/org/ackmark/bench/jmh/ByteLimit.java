package org.ackmark.bench.jmh;

import java.util.function.LongSupplier;
import org.ackmark.bench.profile.DeviceAllowance;
import org.ackmark.bench.replicas.Replication;
import org.ackmark.bench.subject.MeasuredLog;

/**
 * The numbers of bytes at which an iteration ends, over all replicas. Immutable.
 *
 * @param loggedBytes limit for the log's own count. It is needed beside the device's, which lags
 *     behind an unsynced log, and which not every machine has
 * @param deviceBytes limit for the device's count
 * @param minLoggedBytes bytes to be logged before the device's count can end the iteration
 */
record ByteLimit(long loggedBytes, long deviceBytes, long minLoggedBytes) {

  static ByteLimit of(Assignment assignment, boolean warmingUp) {
    MeasuredLog log = assignment.log();
    Replication replication = log.replication();
    boolean ownFiles = log.foreignLog() != null || (replication != null && replication.onRatis());
    DeviceAllowance limits =
        DeviceAllowance.of(
            log.options(), log.level(), ownFiles, log.recordBytes(), assignment.writers());
    long bytes = warmingUp ? assignment.warmUpBytes() : assignment.bytes();
    double factor = warmingUp ? limits.warmUpFactor() : limits.measuredFactor();
    long replicas = replication == null ? 1 : replication.quorum().n();
    return new ByteLimit(
        bytes, (long) (bytes * factor), replicas * DeviceAllowance.MIN_RECORDS * log.recordBytes());
  }

  boolean isReached(long logged, LongSupplier onDevice) {
    return logged >= loggedBytes
        || (logged >= minLoggedBytes && onDevice.getAsLong() >= deviceBytes);
  }
}
