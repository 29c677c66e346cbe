package org.ackmark.bench.profile;

import org.ackmark.bench.subject.LogSpec;
import org.ackmark.wal.Level;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;

/**
 * How many bytes an observation may write to the device, as multiples of its {@link Limits}. The
 * measuring JVM ends an iteration there, and {@code Estimate} adds them up. Immutable.
 *
 * @param measuredFactor multiple of {@link Limits#bytes}
 * @param warmUpFactor multiple of {@link Limits#warmUpBytes}
 */
public record DeviceAllowance(double measuredFactor, double warmUpFactor) {
  /** The limits apply only after this many records, which a 99th percentile needs. */
  public static final int MIN_RECORDS = 1_000;

  /** A sync writes a page or two more than its records, and often some blocks of a journal. */
  private static final double SYNC_OVERHEAD_BYTES = 32 << 10;

  /** With this factor, the warm-up may write as much as the measurement. */
  private static final double MAX_WARM_UP_FACTOR = 4;

  /**
   * Returns the limits for a log. The compiler needs a number of commits, whatever they cost the
   * device, so the warm-up gets room for what its syncs add. A log that fills its segments with
   * zeros writes everything twice, and one that manages its own files may do so.
   */
  public static DeviceAllowance of(LogSpec log, long recordBytes, int writers) {
    int copies = log.options().map(DeviceAllowance::fills).orElse(true) ? 2 : 1;
    boolean alone =
        log.options().filter(it -> it.variant().policy() == Variant.Policy.PER_COMMIT).isPresent();
    double overhead =
        log.level() == Level.SYNCED
            ? SYNC_OVERHEAD_BYTES / (recordBytes * (alone ? 1 : writers))
            : 0;
    return new DeviceAllowance(copies, copies * Math.min(MAX_WARM_UP_FACTOR, 1 + overhead));
  }

  private static boolean fills(WalOptions options) {
    Preallocation files = options.preallocation();
    return files == Preallocation.ZERO_FILLED || files == Preallocation.PREPARED;
  }
}
