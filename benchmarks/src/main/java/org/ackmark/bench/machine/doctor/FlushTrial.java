package org.ackmark.bench.machine.doctor;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.SyncPath;
import org.ackmark.bench.machine.SyncWitness;
import org.ackmark.bench.machine.probe.Floor;
import org.ackmark.bench.machine.probe.TrialFiles;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.PosixDisk;

/**
 * Tests whether syncs reach the device, with a few synced writes of 4 KiB.
 *
 * @param medianNs median time of one write and its {@code fdatasync}
 * @param witness what the device's counters showed; absent if they showed nothing either way
 * @param intercepted whether something answers this process's syncs in place of the kernel
 */
record FlushTrial(long medianNs, Optional<SyncWitness> witness, boolean intercepted) {
  private static final String FILE_PREFIX = ".ackmark-flush-trial";
  private static final int TIMED_SYNCS = 60;
  private static final int SIZE_BYTES = 4096;
  private static final long FILE_BYTES = 1 << 20;

  /** Writes and deletes a file of 1 MiB. Throws an IOException if a write or a sync fails. */
  static FlushTrial run(MeasuredDirectory directory, KernelFiles files) throws IOException {
    String name = TrialFiles.newName(directory.path(), FILE_PREFIX);
    try (Floor floor = open(directory, name)) {
      LatencyHistogram times = new LatencyHistogram();
      for (int i = 0; i < TIMED_SYNCS; i++) {
        floor.slice(0, times); // a slice writes at least once
      }
      return new FlushTrial(
          times.nsOfShare(0.5),
          witness(directory.path().resolve(name), files),
          syncsNullDevice(true) || syncsNullDevice(false));
    }
  }

  static Floor open(MeasuredDirectory directory) throws IOException {
    return open(directory, TrialFiles.newName(directory.path(), FILE_PREFIX));
  }

  private static Floor open(MeasuredDirectory directory, String name) throws IOException {
    return Floor.open(
        new PosixDisk(directory.path()), name, FileMethod.FDATASYNC, SIZE_BYTES, FILE_BYTES);
  }

  /**
   * Alternates {@code fsync} and {@code fdatasync}. They go through the JDK, because the log's own
   * calls bypass preloaded libraries. An interrupt does not close this kind of channel.
   */
  private static Optional<SyncWitness> witness(Path file, KernelFiles files) throws IOException {
    byte[] page = new byte[SIZE_BYTES];
    try (AsynchronousFileChannel channel =
            AsynchronousFileChannel.open(file, StandardOpenOption.WRITE);
        RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
      return SyncWitness.of(
          SyncPath.of(file, files),
          files,
          index -> {
            ThreadLocalRandom.current().nextBytes(page);
            out.seek(0); // on a striped volume, one offset stays on one disk
            out.write(page);
            channel.force(index % 2 == 0);
          });
    }
  }

  /** Linux refuses to sync {@code /dev/null}, so a success does not come from it. */
  private static boolean syncsNullDevice(boolean metadata) {
    Path device = Path.of("/dev/null");
    try (AsynchronousFileChannel channel =
        AsynchronousFileChannel.open(device, StandardOpenOption.WRITE)) {
      channel.force(metadata);
      return System.getProperty("os.name").equals("Linux") && !Files.isRegularFile(device);
    } catch (IOException e) {
      return false;
    }
  }
}
