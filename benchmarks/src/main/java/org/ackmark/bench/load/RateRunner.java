package org.ackmark.bench.load;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.LostCpu;
import org.ackmark.bench.process.Folders;
import org.ackmark.bench.session.Recording;
import org.ackmark.bench.subject.LogFiles;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;

/**
 * Runs one load after another: prepares the segments of a log, starts a JVM, and lets the device
 * settle. Blocks for each load. For one thread.
 */
final class RateRunner {
  /** More than the segments in use by a log that moves its low-water mark every two segments. */
  private static final long RECYCLED_BYTES = 384L << 20;

  private static final long RECYCLED_SEGMENTS = 6;

  /** Size of the segments for a log whose rates are not known yet. */
  static final long UNKNOWN_BYTES = 1L << 30;

  /** A foreign log may need as much memory as the bytes that it prepares for. */
  private static final long MAX_PREPARED_BYTES = 1L << 30;

  private final Recording recording;
  private final ChildJvm jvm;
  private final LoadPlan plan;
  private final Set<Path> used = new HashSet<>();
  private final LostCpu lostCpu = new LostCpu(KernelFiles.live());

  RateRunner(LoadPlan plan, Recording recording, Path parts) {
    this.plan = plan;
    this.recording = recording;
    this.jvm = new ChildJvm(parts.toAbsolutePath());
  }

  /**
   * The result of a load, and the log with the options that took effect. The lost share of the
   * processor time is null if not known.
   */
  record Ended(LoadResult result, LogSpec log, Double lostCpuPercent) {}

  /**
   * Runs one load; a rate of 0 stands for as many as the bound allows, and writes no histograms.
   */
  Ended run(LogSpec log, long ratePerSecond, long windowNs, String name)
      throws IOException, InterruptedException {
    double seconds = (plan.warmUpNs() + windowNs) / 1e9;
    long expectedBytes =
        ratePerSecond == 0 ? UNKNOWN_BYTES : plan.logBytes(ratePerSecond * seconds);
    long logBytes = plan.storedBytes(log, expectedBytes);
    LogFiles files = new LogFiles(log);
    Path folder = recording.folder(files.folderName());
    recording.work().requireFree(files.neededBytes(logBytes) - bytesIn(folder));
    LogSpec prepared = files.prepare(folder, logBytes);
    if (used.add(folder)) {
      recording.settle(List.of(folder)); // wait for deletions and new segments
    }
    Measurement.Assignment assignment =
        new Measurement.Assignment(
            MeasuredLog.of(
                prepared,
                folder,
                plan.recordBytes(),
                plan.session().hosts().orElse(null),
                ratePerSecond == 0 ? null : recording.results().path(),
                name),
            plan.threads(),
            plan.bound(),
            plan.arrival(),
            ratePerSecond,
            plan.seed(),
            plan.warmUpNs(),
            windowNs,
            Math.min(expectedBytes, MAX_PREPARED_BYTES),
            plan.grows(log));
    Optional<LostCpu.Reading> before = lostCpu.read();
    LoadResult result = jvm.run(assignment);
    Double lostPercent = lostCpu.percentSince(before);
    recording.settle(List.of(folder));
    return new Ended(result, prepared, lostPercent);
  }

  /** Deletes the files of all loads so far, so that the next load creates new ones. */
  void renewFiles() throws IOException {
    for (Path folder : used) {
      Folders.delete(folder.resolve("log"));
    }
    used.clear();
  }

  private static long bytesIn(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.map(Path::toFile).filter(File::isFile).mapToLong(File::length).sum();
    }
  }

  /**
   * Returns how much of the expected bytes a log stores at once. A log that never syncs can't move
   * its low-water mark, and therefore recycles no segments; a foreign log keeps all records.
   */
  static long logBytes(LogSpec log, long expectedBytes) {
    if (log.options().isEmpty()) {
      return expectedBytes;
    }
    WalOptions options = log.options().get();
    boolean recycles =
        log.level() == Level.SYNCED || options.variant().policy() == Variant.Policy.INTERVAL;
    long enough = Math.max(RECYCLED_BYTES, RECYCLED_SEGMENTS * options.segmentBytes());
    return recycles ? Math.min(expectedBytes, enough) : expectedBytes;
  }
}
