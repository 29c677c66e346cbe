package org.ackmark.bench.profile;

import org.ackmark.bench.subject.VariantSetup;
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
   *
   * @param level the level at which the log acknowledges
   * @param ownFiles whether it is a foreign log or Ratis
   */
  public static DeviceAllowance of(
      WalOptions options, Level level, boolean ownFiles, long recordBytes, int writers) {
    Preallocation files = options.preallocation();
    boolean fills = files == Preallocation.ZERO_FILLED || files == Preallocation.PREPARED;
    int copies = ownFiles || fills ? 2 : 1;
    boolean alone = options.variant().policy() == Variant.Policy.PER_COMMIT;
    double overhead =
        level == Level.SYNCED ? SYNC_OVERHEAD_BYTES / (recordBytes * (alone ? 1 : writers)) : 0;
    return new DeviceAllowance(copies, copies * Math.min(MAX_WARM_UP_FACTOR, 1 + overhead));
  }

  public static DeviceAllowance of(Point point) {
    VariantSetup setup = point.variant();
    return of(
        setup.options(),
        point.replication().map(on -> on.quorum().level()).orElse(setup.variant().level()),
        setup.isForeign() || setup.isRatis(),
        point.recordBytes(),
        point.writers());
  }
}
