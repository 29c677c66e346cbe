package org.ackmark.bench.machine.probe;

import io.soabase.recordbuilder.core.RecordBuilder;
import org.ackmark.bench.machine.probe.ProbeMethod.Layout;
import org.ackmark.bench.scenario.Bursts;
import org.ackmark.bench.scenario.SizeMix;
import org.ackmark.results.judge.watch.FileFamily.Blocks;
import org.ackmark.wal.io.FileMethod;

/**
 * Describes the repeating write pattern that {@link MixedProbe} applies to one kind of file. Each
 * repetition, called a step, is a batch of writes followed by an optional sync. Immutable.
 *
 * @param synced whether each step ends with a sync. An unsynced file is still synced when it is
 *     full and at the end of each time slice, to account for the data that the kernel would
 *     eventually write back
 * @param stepsPerSecond the combined step rate of all threads
 * @param usualBytes the bytes written by three out of every four steps
 * @param fourthBytes the bytes written by every fourth step. Using two sizes lets the stream
 *     reproduce both the median and the mean size of a real workload
 * @param writes the number of write calls per step
 * @param threads number of writer threads, each with its own file
 * @param variation how its steps differ in size and over time
 */
@RecordBuilder
public record WriteStream(
    FileMethod method,
    Blocks blocks,
    boolean synced,
    double stepsPerSecond,
    long usualBytes,
    long fourthBytes,
    long writes,
    int threads,
    Variation variation)
    implements WriteStreamBuilder.With {
  /** The number of steps after which their sizes repeat. */
  public static final int CYCLE = 4;

  /** A program that syncs after more writes syncs by a timer. */
  public static final int MAX_WRITES_PER_COMMIT = 100;

  private static final long FILE_BYTES = 64L << 20;
  private static final long MAX_FILE_BYTES = 2L << 30;
  private static final double GOLDEN_RATIO = 0.6180339887498949;

  /** A multiple of every block size, so a step that is rounded to blocks still fits. */
  private static final long GRAIN_BYTES = 1 << 20;

  /**
   * Immutable.
   *
   * @param sizes replace the two sizes; null for none
   * @param bursts null if paced steps are evenly spaced
   * @param writeBackBytes the bytes after which write-back is started; 0 for never
   * @param syncPeriodNs how often an unsynced stream is synced while it is paced, and then also
   *     after each burst; 0 for never
   */
  public record Variation(SizeMix sizes, Bursts bursts, long writeBackBytes, long syncPeriodNs) {
    public static final Variation NONE = new Variation(null, null, 0, 0);
  }

  public WriteStream {
    if (!(stepsPerSecond > 0) || usualBytes < 0 || fourthBytes < 0 || writes < 1 || threads < 1) {
      throw new IllegalArgumentException(
          "a write stream needs a positive rate, non-negative sizes, and at least one write and one thread: stepsPerSecond=%s usualBytes=%s fourthBytes=%s writes=%s threads=%s"
              .formatted(stepsPerSecond, usualBytes, fourthBytes, writes, threads));
    }
  }

  /** Returns the same bytes per second in steps that are {@code factor} times as large. */
  public WriteStream grouped(int factor) {
    long bytes = Math.round(meanBytes() * factor);
    return withStepsPerSecond(stepsPerSecond / factor)
        .withUsualBytes(bytes)
        .withFourthBytes(bytes)
        .withVariation(Variation.NONE);
  }

  /** Returns the size of all its files that exist at the same time. */
  public long occupiedBytes() {
    return threads * fileBytes();
  }

  long fileBytes() {
    // A full file is synced, which must not split what the program syncs at once.
    double cycleBytes = meanBytes() * stepsPerSecond * periodNs() / 1e9;
    long bytes =
        Math.max(
            Math.clamp((long) cycleBytes + GRAIN_BYTES, FILE_BYTES, MAX_FILE_BYTES) / threads,
            maxBytes());
    return Math.ceilDiv(bytes, GRAIN_BYTES) * GRAIN_BYTES;
  }

  /** Returns the time after which its bursts and rare syncs repeat; 0 if it has none. */
  public long periodNs() {
    return Math.max(
        variation.syncPeriodNs, variation.bursts == null ? 0 : variation.bursts.periodNs());
  }

  private double meanBytes() {
    return variation.sizes == null
        ? ((CYCLE - 1.0) * usualBytes + fourthBytes) / CYCLE
        : variation.sizes.meanBytes();
  }

  long maxBytes() {
    return variation.sizes == null ? Math.max(usualBytes, fourthBytes) : variation.sizes.maxBytes();
  }

  /** Mixed sizes come in a fixed order, in which even a few steps have about the right weights. */
  long bytesOf(long step) {
    if (variation.sizes != null) {
      return variation.sizes.bytesAt((step + 1) * GOLDEN_RATIO % 1);
    }
    return step % CYCLE == CYCLE - 1 ? fourthBytes : usualBytes;
  }

  Layout layout() {
    return switch (blocks) {
      case OVERWRITTEN -> Layout.ZEROED;
      case RESERVED -> Layout.UNWRITTEN;
      case GROWING -> Layout.GROWING;
    };
  }
}
