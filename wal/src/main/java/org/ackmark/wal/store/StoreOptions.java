package org.ackmark.wal.store;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.ackmark.wal.Level;

/**
 * Key-value store settings for the acknowledgement level, snapshots and log cleanup. If {@code
 * snapshotEveryRecords}, {@code snapshotEveryBytes} and {@code cleanEvery} are all zero, snapshots
 * and cleanup run only on request. Otherwise they run on a background thread.
 *
 * @param lowWaterMark how much of the log may be deleted
 * @param snapshotEveryRecords records between automatic snapshots; 0 for none
 * @param snapshotEveryBytes bytes of records between automatic snapshots; 0 for none, or {@link
 *     #AS_MANY_AS_STORED}, or the value that {@link #DEFAULTS} has
 * @param cleanEvery time between automatic log cleanups; zero for none
 * @param level the level at which a write is acknowledged; empty to use the log's own durability
 *     level
 * @param clockNs a monotonic clock in nanoseconds, with any origin
 */
public record StoreOptions(
    LowWaterMark lowWaterMark,
    long snapshotEveryRecords,
    long snapshotEveryBytes,
    Duration cleanEvery,
    Optional<Level> level,
    LongSupplier clockNs) {
  /**
   * Keeps the whole log until {@link LogStore#snapshot} is called, and cleans it after each such
   * call. Starts no thread.
   */
  public static final StoreOptions MANUAL =
      new StoreOptions(
          LowWaterMark.atSnapshot(), 0, 0, Duration.ZERO, Optional.empty(), System::nanoTime);

  /**
   * A value for {@code snapshotEveryBytes}: as many bytes as the store holds, but at least 64 MiB.
   * Snapshots then write about as much as the log does, however large the store is. A store that
   * has shrunk to half of its snapshot, and by at least 1 MiB, also takes one.
   */
  public static final long AS_MANY_AS_STORED = Long.MIN_VALUE;

  /**
   * Takes a snapshot whenever the log's records are as large as the store or the store has halved,
   * and cleans the log after each. The log and the time of a recovery then depend on the store's
   * size, and not on its age.
   */
  public static final StoreOptions BOUNDED = MANUAL.withSnapshotEveryBytes(AS_MANY_AS_STORED);

  /** Like {@link #AS_MANY_AS_STORED}, but nobody has asked for it, so it must do no harm. */
  static final long BY_DEFAULT = Long.MIN_VALUE + 1;

  /**
   * Like {@link #BOUNDED}, except that it leaves two kinds of log as {@link #MANUAL} does:
   *
   * <ul>
   *   <li>A log that was last written with other options than these two, or by version 1.4.0 or
   *       earlier, because somebody may need its records; or whose replicas take no snapshots. From
   *       64 MiB on, {@link LogStore#housekeepingFailure} says so. One opening with {@link
   *       #BOUNDED} ends this.
   *   <li>A log without a {@linkplain org.ackmark.wal.Wal#directory directory}, such as {@code
   *       memory} or a third-party log, which may be unable to sync or to continue from a snapshot.
   * </ul>
   *
   * <p>{@link #withSnapshotEveryBytes} replaces all of this. {@link #withSnapshotEveryRecords} adds
   * a second reason for a snapshot, which applies to every log.
   */
  public static final StoreOptions DEFAULTS = MANUAL.withSnapshotEveryBytes(BY_DEFAULT);

  /** Checks the values. */
  public StoreOptions {
    Objects.requireNonNull(lowWaterMark, "lowWaterMark");
    Objects.requireNonNull(level, "level");
    Objects.requireNonNull(clockNs, "clockNs");
    if (snapshotEveryRecords < 0
        || (snapshotEveryBytes < 0
            && snapshotEveryBytes != AS_MANY_AS_STORED
            && snapshotEveryBytes != BY_DEFAULT)
        || cleanEvery.isNegative()) {
      throw new IllegalArgumentException(
          "snapshotEveryRecords=%s snapshotEveryBytes=%s cleanEvery=%s: none may be negative"
              .formatted(snapshotEveryRecords, snapshotEveryBytes, cleanEvery));
    }
  }

  /** Returns a copy with another {@link #lowWaterMark}. */
  public StoreOptions withLowWaterMark(LowWaterMark mark) {
    return new StoreOptions(
        mark, snapshotEveryRecords, snapshotEveryBytes, cleanEvery, level, clockNs);
  }

  /** Returns a copy with another {@link #snapshotEveryRecords}. */
  public StoreOptions withSnapshotEveryRecords(long records) {
    return new StoreOptions(lowWaterMark, records, snapshotEveryBytes, cleanEvery, level, clockNs);
  }

  /** Returns a copy with another {@link #snapshotEveryBytes}. */
  public StoreOptions withSnapshotEveryBytes(long bytes) {
    return new StoreOptions(lowWaterMark, snapshotEveryRecords, bytes, cleanEvery, level, clockNs);
  }

  /** Returns a copy with another {@link #cleanEvery}. */
  public StoreOptions withCleanEvery(Duration interval) {
    return new StoreOptions(
        lowWaterMark, snapshotEveryRecords, snapshotEveryBytes, interval, level, clockNs);
  }

  /**
   * Returns a copy with another {@link #level}. If it is below the log's own, writes are
   * acknowledged early and the log still brings them to its own level. If it is above, each write
   * makes the log act at once.
   */
  public StoreOptions withLevel(Level value) {
    return new StoreOptions(
        lowWaterMark,
        snapshotEveryRecords,
        snapshotEveryBytes,
        cleanEvery,
        Optional.of(value),
        clockNs);
  }

  /** Returns a copy with another {@link #clockNs}. */
  public StoreOptions withClockNs(LongSupplier clock) {
    return new StoreOptions(
        lowWaterMark, snapshotEveryRecords, snapshotEveryBytes, cleanEvery, level, clock);
  }
}
