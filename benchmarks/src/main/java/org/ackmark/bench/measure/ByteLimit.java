package org.ackmark.bench.measure;

import java.util.function.LongSupplier;
import org.ackmark.bench.subject.LogFiles;
import org.ackmark.bench.subject.LogSpec;

/**
 * The limits on bytes written, summed over all replicas, at which a benchmark iteration ends.
 * Immutable.
 *
 * @param loggedBytes limit on the log's own byte counter. The device's counter is not enough: it
 *     lags behind an unsynced log, and some machines have none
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
