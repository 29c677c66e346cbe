package org.ackmark.bench.measure;

import java.util.function.LongSupplier;
import org.ackmark.bench.subject.LogFiles;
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

  /** The device's limit applies only after this many records, which a 99th percentile needs. */
  private static final int MIN_RECORDS = 1_000;

  static ByteLimit of(Assignment assignment, LogSpec log, boolean warmingUp) {
    long recordBytes = assignment.log().recordBytes();
    LogFiles files = new LogFiles(log);
    long bytes = warmingUp ? assignment.warmUpBytes() : assignment.bytes();
    double onDevice =
        warmingUp
            ? files.warmUpDeviceBytes(bytes, assignment.bytes(), recordBytes, assignment.writers())
            : bytes * files.deviceFactor();

    return new ByteLimit(bytes, (long) onDevice, recordBytes * MIN_RECORDS * log.replicas());
  }

  /** Returns a share of this limit. */
  ByteLimit times(double share) {
    return new ByteLimit(
        (long) (loggedBytes * share),
        (long) (deviceBytes * share),
        (long) (minLoggedBytes * share));
  }

  boolean isReached(long logged, LongSupplier onDevice) {
    return logged >= loggedBytes
        || (logged >= minLoggedBytes && onDevice.getAsLong() >= deviceBytes);
  }
}
