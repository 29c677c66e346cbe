package org.ackmark.bench.floor;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.machine.probe.Floor;
import org.ackmark.bench.machine.probe.Slice;
import org.ackmark.bench.measure.Assignment;
import org.ackmark.bench.measure.Trial;
import org.ackmark.bench.measure.TrialRules;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.replicas.Disks;
import org.ackmark.bench.replicas.QuorumFloor;
import org.ackmark.bench.replicas.Replicas;
import org.ackmark.bench.subject.LogFiles;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.bench.subject.OpenedLog;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.Disk;

/**
 * Holds the two sides of a comparison: a warmed-up write-ahead log and its raw I/O baseline (the
 * floor). For a local log, the baseline uses the same disk and system calls as the log. The size of
 * each baseline write is the record size multiplied by the number of writers. For a replicated log,
 * the baseline is one network round trip in which all replicas sync in parallel. Not thread-safe.
 */
final class Sides implements AutoCloseable {
  private static final long FLOOR_FILE_BYTES = 64L << 20;

  /** The most that a log writes in a slice, after which any log can be cleaned. */
  private static final long SLICE_BYTES = 1L << 30;

  private final Trial trial;
  private Floor floor; // null for a replicated log
  private QuorumFloor quorumFloor; // null for a single log
  private Trial unsynced; // null if a commit can't be split

  private Sides(Trial trial) {
    this.trial = trial;
  }

  /** Opens the log and the baseline in an empty directory, and blocks while the log warms up. */
  static Sides open(Path folder, PairedLoad load, WarmUp warmUp, Disks disks)
      throws IOException, InterruptedException {
    LogFiles files = new LogFiles(load.log());
    LogSpec prepared = files.prepare(folder, files.cleanedBytes(SLICE_BYTES));
    Sides sides =
        new Sides(
            Trial.open(
                assignment(prepared, folder, load, warmUp),
                log -> OpenedLog.log(log, disks),
                load.loop(load.writers())));
    try {
      sides.openOthers(folder, load, warmUp, disks);
      return sides;
    } catch (IOException | InterruptedException | RuntimeException e) {
      try (sides) {
        throw e;
      }
    }
  }

  private void openOthers(Path folder, PairedLoad load, WarmUp warmUp, Disks disks)
      throws IOException, InterruptedException {
    Replicas replicas = trial.target().opened().replicas();
    if (replicas == null) {
      Disk disk = disks.in(folder);
      int block = load.floorMethod().direct() ? disk.blockBytes() : 1;
      int sizeBytes = Math.toIntExact(Math.ceilDiv(load.groupBytes(), block) * block);
      floor = Floor.open(disk, load.floorMethod(), sizeBytes, FLOOR_FILE_BYTES);
      return;
    }
    quorumFloor = replicas.floor(Math.toIntExact(load.groupBytes())).orElseThrow();
    if (load.hasParts()) {
      LogSpec buffered = LogSpec.of(WalOptions.of(Variant.BUFFERED)).on(load.log().replication());
      unsynced =
          Trial.open(
              assignment(buffered, folder, load, warmUp),
              log -> OpenedLog.on(replicas.again(log.options(), Level.WRITTEN), Optional.empty()),
              load.loop(1));
    }
  }

  private static Assignment assignment(LogSpec log, Path folder, PairedLoad load, WarmUp warmUp) {
    return Assignment.ofCommits(
            MeasuredLog.of(log, folder, load.recordBytes(), null, null, null), load.writers())
        .withRules(TrialRules.of(warmUp, true));
  }

  /** Returns the size of all files that exist at the same time, in bytes. */
  static long occupiedBytes(PairedLoad load) {
    LogFiles files = new LogFiles(load.log());
    return FLOOR_FILE_BYTES
        + (load.hasParts() ? 2 : 1) * files.neededBytes(files.cleanedBytes(SLICE_BYTES));
  }

  Trial trial() {
    return trial;
  }

  /** Returns one writer on the same replicas, of which W write each record but none syncs it. */
  Trial unsynced() {
    return unsynced;
  }

  /** Measures the floor for this long. The log must be idle meanwhile. */
  Slice floor(long durationNs) throws IOException, InterruptedException {
    return floor != null
        ? floor.slice(durationNs)
        : new Slice(1, Math.round(quorumFloor.sliceNs(durationNs)));
  }

  @Override
  public void close() throws IOException {
    try (trial;
        Floor _ = floor;
        QuorumFloor _ = quorumFloor;
        Trial _ = unsynced) {
      // closes all, even if one fails
    }
  }
}
