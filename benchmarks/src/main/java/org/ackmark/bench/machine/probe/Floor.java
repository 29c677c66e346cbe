package org.ackmark.bench.machine.probe;

import java.io.IOException;
import java.util.List;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;
import org.apache.commons.io.IOUtils;

/**
 * Measures a disk's raw write-and-sync latency, called the device floor F(b): the mean time to
 * write b bytes and sync them. The writes cyclically overwrite a file that was zero-filled and
 * synced in advance. The measurement is split into short periods (slices), so that it can alternate
 * with a log benchmark.
 *
 * <p>Every write of a slice is durable when the slice ends (on a device that honours flush). Calls
 * block while they write. Not thread-safe.
 */
public final class Floor implements AutoCloseable {
  private static final String NAME_PREFIX = "floor-";

  private final Disk disk;
  private final String name;
  private final LogFile file;
  private final WriteLoop loop;
  private IOException
      failure; // the first; after a failed sync a second that succeeds proves nothing

  private Floor(Disk disk, String name, LogFile file, WriteLoop loop) {
    this.disk = disk;
    this.name = name;
    this.file = file;
    this.loop = loop;
  }

  /**
   * Creates the file, which takes about as long as writing {@code fileBytes} at once.
   *
   * @param sizeBytes size of one write; a multiple of {@link Disk#blockBytes} for direct methods
   * @param fileBytes length of the file, at least {@code sizeBytes}
   */
  public static Floor open(Disk disk, FileMethod method, int sizeBytes, long fileBytes)
      throws IOException {
    return open(disk, freeName(disk), method, sizeBytes, fileBytes);
  }

  /** Creates the file under a given name, in place of one that a killed process has left. */
  public static Floor open(Disk disk, String name, FileMethod method, int sizeBytes, long fileBytes)
      throws IOException {
    if (sizeBytes < 1 || fileBytes < sizeBytes) {
      throw new IllegalArgumentException("sizeBytes=" + sizeBytes + " fileBytes=" + fileBytes);
    }
    if (method.direct() && sizeBytes % disk.blockBytes() != 0) {
      throw new IllegalArgumentException(
          "sizeBytes=" + sizeBytes + " is not a multiple of blockBytes=" + disk.blockBytes());
    }
    ZeroedFile.delete(disk, name);
    try {
      ZeroedFile.create(disk, name, fileBytes);
      LogFile file = disk.open(name, method);
      boolean callsSync = !method.syncsOnWrite();
      return new Floor(
          disk, name, file, new WriteLoop(file, sizeBytes, fileBytes, callsSync, true));
    } catch (IOException e) {
      IOUtils.closeQuietly(() -> disk.delete(name), e::addSuppressed);
      throw e;
    }
  }

  private static String freeName(Disk disk) throws IOException {
    List<String> taken = disk.list();
    int number = 1;
    while (taken.contains(NAME_PREFIX + number)) {
      number++;
    }
    return NAME_PREFIX + number;
  }

  /** Writes and syncs for this long, at least once. Continues where the last slice ended. */
  public Slice slice(long durationNs) throws IOException {
    return slice(durationNs, new LatencyHistogram());
  }

  /** Writes and syncs for this long, and adds the time of each to {@code latencies}. */
  public Slice slice(long durationNs, LatencyHistogram latencies) throws IOException {
    if (failure != null) {
      throw new IOException(
          "a write or sync of the disk probe failed earlier: " + failure.getMessage(), failure);
    }
    try {
      return loop.run(durationNs, Long.MAX_VALUE, latencies);
    } catch (IOException e) {
      failure = e;
      throw e;
    }
  }

  @Override
  public void close() throws IOException {
    try (file) {
      disk.delete(name);
    }
  }
}
