package org.ackmark.bench.replicas.node;

import java.io.IOException;
import org.ackmark.bench.machine.probe.Floor;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;

/**
 * Measures raw write-and-sync latency for one write size. This is the cost of a commit on this disk
 * without any log overhead. Not thread-safe.
 */
public final class SyncProbe implements AutoCloseable {
  private static final long FILE_BYTES = 16 << 20;

  final int bytes;
  private final Floor floor;
  private final LatencyHistogram times = new LatencyHistogram(); // one for all, because it is large

  /** Creates the file, which takes some time. */
  public SyncProbe(Disk disk, int bytes) throws IOException {
    this.bytes = bytes;
    this.floor = Floor.open(disk, FileMethod.FDATASYNC, bytes, Math.max(bytes, FILE_BYTES));
  }

  /** Writes and syncs once, and returns the time that it took. */
  public long syncNs() throws IOException {
    return floor.slice(0, times).elapsedNs();
  }

  /** Writes and syncs repeatedly for a time, and returns the mean. */
  public long meanNs(long durationNs) throws IOException {
    return Math.round(floor.slice(durationNs, times).meanNs());
  }

  @Override
  public void close() throws IOException {
    floor.close();
  }
}
