package org.ackmark.bench.machine.probe;

import org.ackmark.bench.machine.probe.ProbeMethod.Layout;
import org.ackmark.results.watch.FileFamily.Blocks;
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
 */
public record WriteStream(
    FileMethod method,
    Blocks blocks,
    boolean synced,
    double stepsPerSecond,
    long usualBytes,
    long fourthBytes,
    long writes,
    int threads) {
  /** The number of steps after which their sizes repeat. */
  public static final int CYCLE = 4;

  private static final long FILE_BYTES = 64L << 20;

  /** A multiple of every block size, so a step that is rounded to blocks still fits. */
  private static final long GRAIN_BYTES = 1 << 20;

  public WriteStream {
    if (!(stepsPerSecond > 0) || usualBytes < 0 || fourthBytes < 0 || writes < 1 || threads < 1) {
      throw new IllegalArgumentException(
          "a write stream needs a positive rate, non-negative sizes, and at least one write and one thread: stepsPerSecond=%s usualBytes=%s fourthBytes=%s writes=%s threads=%s"
              .formatted(stepsPerSecond, usualBytes, fourthBytes, writes, threads));
    }
  }

  /** Returns the same bytes per second in steps that are {@code factor} times as large. */
  public WriteStream grouped(int factor) {
    long bytes = ((CYCLE - 1) * usualBytes + fourthBytes) * factor / CYCLE;
    return new WriteStream(
        method, blocks, synced, stepsPerSecond / factor, bytes, bytes, writes, threads);
  }

  /** Returns the size of all its files that exist at the same time. */
  public long occupiedBytes() {
    return threads * fileBytes();
  }

  long fileBytes() {
    long bytes = Math.max(FILE_BYTES / threads, Math.max(usualBytes, fourthBytes));
    return Math.ceilDiv(bytes, GRAIN_BYTES) * GRAIN_BYTES;
  }

  long bytesOf(long step) {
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
