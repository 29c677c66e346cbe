package org.ackmark.bench.measure;

import java.util.function.LongSupplier;
import org.ackmark.bench.subject.LogFiles;
import org.ackmark.bench.subject.LogSpec;

/**
 * Limits how many bytes a benchmark iteration may write, summed over all replicas. The iteration
 * ends when either the log's byte counter or the device's byte counter reaches its limit.
 * Immutable.
 *
 * @param loggedBytes the limit for the log's counter. It is needed because the device's counter
 *     lags behind when the log does not sync, and is not available on some machines
 * @param deviceBytes the limit for the device's counter
 * @param minLoggedBytes the number of bytes that the log must have written before the device's
 *     limit applies
 * @param minNs for how long the writers must have worked before any limit applies
 */
record ByteLimit(long loggedBytes, long deviceBytes, long minLoggedBytes, long minNs) {
  /** Only a fast disk writes this much in a window that is too short. Less is meant as a cap. */
  private static final long GENEROUS_BYTES = 256L << 20;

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

    return new ByteLimit(bytes, (long) onDevice, recordBytes * MIN_RECORDS * log.replicas(), 0);
  }

  /** Returns the limit for a log that reuses its files, and so needs no space for more bytes. */
  ByteLimit outlastingAFastDisk() {
    long ns = loggedBytes < GENEROUS_BYTES ? 0 : TrialResult.MIN_WINDOW_NS;
    return new ByteLimit(loggedBytes, deviceBytes, minLoggedBytes, ns);
  }

  /** Returns a share of this limit. */
  ByteLimit times(double share) {
    return new ByteLimit(
        (long) (loggedBytes * share),
        (long) (deviceBytes * share),
        (long) (minLoggedBytes * share),
        minNs);
  }

  boolean isReached(long logged, LongSupplier onDevice) {
    return logged >= loggedBytes
        || (logged >= minLoggedBytes && onDevice.getAsLong() >= deviceBytes);
  }
}
