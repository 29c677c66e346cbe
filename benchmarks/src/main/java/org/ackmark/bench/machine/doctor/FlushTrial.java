package org.ackmark.bench.machine.doctor;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.probe.Floor;
import org.ackmark.results.latency.LatencyHistogram;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.PosixDisk;

/**
 * Tests whether syncs reach the device. Issues a few 4 KiB writes, each followed by {@code
 * fdatasync}, and counts the resulting device flushes.
 *
 * @param medianNs median time of one write and its sync
 * @param flushes the number of device flushes during the test, including flushes caused by other
 *     processes; absent if the device has no flush counter
 */
record FlushTrial(int syncs, long medianNs, OptionalLong flushes) {
  private static final String FILE_NAME = ".ackmark-flush-trial";
  private static final int SIZE_BYTES = 4096;
  private static final long FILE_BYTES = 1 << 20;

  /** Writes and deletes a file of 1 MiB. Throws an IOException if a write or a sync fails. */
  static FlushTrial run(MeasuredDirectory directory, int syncs) throws IOException {
    try (Floor floor = open(directory)) {
      LatencyHistogram times = new LatencyHistogram();
      OptionalLong before = directory.flushes();
      for (int i = 0; i < syncs; i++) {
        floor.slice(0, times); // a slice writes at least once
      }
      OptionalLong after = directory.flushes();
      boolean counted = before.isPresent() && after.isPresent();
      return new FlushTrial(
          syncs,
          times.nsOfShare(0.5),
          counted ? OptionalLong.of(after.getAsLong() - before.getAsLong()) : OptionalLong.empty());
    }
  }

  /** Makes the same writes and syncs for a given time. */
  static void keepSyncing(MeasuredDirectory directory, long durationNs) throws IOException {
    try (Floor floor = open(directory)) {
      floor.slice(durationNs);
    }
  }

  private static Floor open(MeasuredDirectory directory) throws IOException {
    return Floor.open(
        new PosixDisk(directory.path()), FILE_NAME, FileMethod.FDATASYNC, SIZE_BYTES, FILE_BYTES);
  }

  /** Returns the device flushes for each sync; absent if the device counts none. */
  Optional<Double> flushesPerSync() {
    return flushes.isPresent()
        ? Optional.of((double) flushes.getAsLong() / syncs)
        : Optional.empty();
  }
}
