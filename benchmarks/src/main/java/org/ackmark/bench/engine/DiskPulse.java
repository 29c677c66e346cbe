package org.ackmark.bench.engine;

import java.io.IOException;
import org.ackmark.bench.machine.probe.Floor;
import org.ackmark.bench.session.Recording;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.PosixDisk;

/**
 * Measures the current speed of the disk: repeats one small write and its sync for 50 ms. Creates
 * its file on the first call. Blocks while it writes. Not thread-safe.
 */
public final class DiskPulse implements AutoCloseable {
  private static final long SLICE_NS = 50_000_000;
  private static final int WRITE_BYTES = 4096;
  private static final long FILE_BYTES = 4L << 20;

  private final Recording recording;
  private Floor floor; // null until it is asked for

  public DiskPulse(Recording recording) {
    this.recording = recording;
  }

  /** Returns the median time of a write and its sync. */
  long p50Ns() throws IOException {
    if (floor == null) {
      PosixDisk disk = new PosixDisk(recording.folder("pulse"));
      floor = Floor.open(disk, FileMethod.FDATASYNC, WRITE_BYTES, FILE_BYTES);
    }
    LatencyHistogram times = new LatencyHistogram();
    floor.slice(SLICE_NS, times);
    return Math.max(1, times.nsOfShare(0.5));
  }

  @Override
  public void close() throws IOException {
    if (floor != null) {
      floor.close();
    }
  }
}
