package org.ackmark.bench.machine.probe;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import org.ackmark.bench.machine.FlushCounter;
import org.ackmark.results.latency.LatencyHistogram;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.io.PosixDisk;

/**
 * A few writes of 4 KiB, each followed by {@code fdatasync}, and the device flushes that they
 * caused.
 *
 * @param medianNs median time of one write and its sync
 * @param flushes flushes that the device counted meanwhile, including those of other processes;
 *     absent if it counts none
 */
public record FlushTrial(int syncs, long medianNs, OptionalLong flushes) {
  private static final String FILE_NAME = ".ackmark-flush-trial";
  private static final int SIZE_BYTES = 4096;
  private static final long FILE_BYTES = 1 << 20;

  /** Writes and deletes a file of 1 MiB; throws an IOException if a write or a sync failed. */
  public static FlushTrial run(Path directory, Optional<FlushCounter> counter, int syncs)
      throws IOException {
    return run(directory, counter, Long.MAX_VALUE, syncs);
  }

  /** Writes and syncs likewise for a time. */
  public static void keepSyncing(Path directory, long durationNs) throws IOException {
    var _ = run(directory, Optional.empty(), durationNs, Integer.MAX_VALUE);
  }

  private static FlushTrial run(
      Path directory, Optional<FlushCounter> counter, long durationNs, int maxSyncs)
      throws IOException {
    Disk disk = new PosixDisk(directory);
    ZeroedFile.delete(disk, FILE_NAME);
    try {
      ZeroedFile.create(disk, FILE_NAME, FILE_BYTES);
      return run(disk, counter, durationNs, maxSyncs);
    } finally {
      ZeroedFile.delete(disk, FILE_NAME); // also an incomplete file on a full disk
    }
  }

  private static FlushTrial run(
      Disk disk, Optional<FlushCounter> counter, long durationNs, int maxSyncs) throws IOException {
    try (LogFile file = disk.open(FILE_NAME, FileMethod.FDATASYNC)) {
      OptionalLong before = counter.map(FlushCounter::read).orElse(OptionalLong.empty());
      LatencyHistogram times = new LatencyHistogram();
      new WriteLoop(file, SIZE_BYTES, FILE_BYTES, true, true).run(durationNs, maxSyncs, times);
      OptionalLong after = counter.map(FlushCounter::read).orElse(OptionalLong.empty());
      boolean counted = before.isPresent() && after.isPresent();
      return new FlushTrial(
          (int) times.count(),
          times.nsOfShare(0.5),
          counted ? OptionalLong.of(after.getAsLong() - before.getAsLong()) : OptionalLong.empty());
    }
  }

  /** Returns the device flushes for each sync; absent if the device counts none. */
  public Optional<Double> flushesPerSync() {
    return flushes.isPresent()
        ? Optional.of((double) flushes.getAsLong() / syncs)
        : Optional.empty();
  }
}
