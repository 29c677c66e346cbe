package org.ackmark.bench.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.ackmark.bench.machine.probe.Floor;
import org.ackmark.bench.session.Floors;
import org.ackmark.results.model.Quartiles;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.PosixDisk;

/**
 * What an estimate must know of a disk. Immutable.
 *
 * @param syncNs the time of a small write and its sync
 * @param bytesPerNs the bandwidth of large writes
 */
public record DiskSpeed(double syncNs, double bytesPerNs) {
  /** A fast virtual disk, which stands in until the disk has been probed. */
  public static final DiskSpeed TYPICAL = new DiskSpeed(130_000, 1.5);

  private static final int WRITE_BYTES = 8 << 20;
  private static final int WRITES = 3;

  /** What {@link #probe} writes, with the zeros of its file. */
  public static final long PROBE_BYTES = (WRITES + 1L) * WRITE_BYTES;

  /** Adds the bandwidth to a probe's results. Blocks while it writes. */
  public static DiskSpeed probe(Path folder, Floors floors) throws IOException {
    double syncNs =
        Objects.requireNonNullElse(floors.referenceP50Ns(), (long) TYPICAL.syncNs).doubleValue();
    double[] times = new double[WRITES];
    try (Floor floor =
        Floor.open(new PosixDisk(folder), FileMethod.FDATASYNC, WRITE_BYTES, WRITE_BYTES)) {
      for (int i = 0; i < WRITES; i++) {
        times[i] = floor.slice(1).meanNs();
      }
    }
    double eachNs = Quartiles.of(times).median();
    return new DiskSpeed(syncNs, WRITE_BYTES / Math.max(eachNs / 2, eachNs - syncNs));
  }
}
