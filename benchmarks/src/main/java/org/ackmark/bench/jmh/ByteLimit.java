package org.ackmark.bench.jmh;

import java.util.function.LongSupplier;
import org.ackmark.bench.profile.DeviceAllowance;
import org.ackmark.bench.subject.LogSpec;

/**
 * The numbers of bytes at which an iteration ends, over all replicas. Immutable.
 *
 * @param loggedBytes limit for the log's own count. It is needed beside the device's, which lags
 *     behind an unsynced log, and which not every machine has
 * @param deviceBytes limit for the device's count
 * @param minLoggedBytes bytes to be logged before the device's count can end the iteration
 */
record ByteLimit(long loggedBytes, long deviceBytes, long minLoggedBytes) {

  static ByteLimit of(Assignment assignment, LogSpec log, boolean warmingUp) {
    long recordBytes = assignment.log().recordBytes();
    DeviceAllowance limits = DeviceAllowance.of(log, recordBytes, assignment.writers());
    long bytes = warmingUp ? assignment.warmUpBytes() : assignment.bytes();
    double factor = warmingUp ? limits.warmUpFactor() : limits.measuredFactor();

    return new ByteLimit(
        bytes, (long) (bytes * factor), recordBytes * DeviceAllowance.MIN_RECORDS * log.replicas());
  }

  boolean isReached(long logged, LongSupplier onDevice) {
    return logged >= loggedBytes
        || (logged >= minLoggedBytes && onDevice.getAsLong() >= deviceBytes);
  }
}
