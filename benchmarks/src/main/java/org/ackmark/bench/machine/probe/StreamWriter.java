package org.ackmark.bench.machine.probe;

import java.io.Closeable;
import java.io.IOException;
import org.ackmark.bench.machine.probe.ProbeMethod.Layout;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.InvalidArgumentException;
import org.ackmark.wal.io.LogFile;

/**
 * Performs the writes and syncs for one thread of a {@link WriteStream}. When the file is full, the
 * writer opens a new file or, in overwrite mode, returns to the start of the same file. Not
 * thread-safe.
 */
final class StreamWriter implements Closeable {
  private static final int MAX_WRITE_BYTES = 16 << 20;
  private static final int PAGE_BYTES = 4096;

  private final WriteStream stream;
  private final ProbeFiles files;
  private final int unitBytes; // each write is a multiple of it
  private final Payload payload;
  private final LatencyHistogram syncs = new LatencyHistogram();
  private final LatencyHistogram commits = new LatencyHistogram();
  private final LatencyHistogram responses = new LatencyHistogram();
  private long lastCommitNs;
  private long upkeepNs;
  private long dirtyBytes; // since the last write-back or sync
  private LogFile file; // null until it is opened
  private long offset;
  private long steps;
  private boolean unsynced;

  StreamWriter(Disk disk, String name, WriteStream stream) throws IOException {
    this.stream = stream;
    long zeroedBytes = stream.layout() == Layout.ZEROED ? stream.fileBytes() : 0;
    this.files = new ProbeFiles(disk, name, zeroedBytes, stream.fileBytes());
    boolean pages =
        stream.usualBytes() > 0 && stream.usualBytes() % (PAGE_BYTES * stream.writes()) == 0;
    this.unitBytes = stream.method().direct() ? files.blockBytes() : pages ? PAGE_BYTES : 1;
    long longestWriteBytes = writeBytes(rounded(stream.maxBytes()));
    this.payload = new Payload(Math.toIntExact(longestWriteBytes));
  }

  private long writeBytes(long stepBytes) {
    return Math.clamp(rounded(Math.ceilDiv(stepBytes, stream.writes())), 1, MAX_WRITE_BYTES);
  }

  private long rounded(long bytes) {
    return Math.ceilDiv(bytes, unitBytes) * unitBytes;
  }

  WriteStream stream() {
    return stream;
  }

  /** Returns the times of the syncs alone; with {@code O_DSYNC}, of the writes. */
  LatencyHistogram syncs() {
    return syncs;
  }

  /** Returns the times from the start of a step's last write to the end of its sync. */
  LatencyHistogram commits() {
    return commits;
  }

  /** Returns the times of {@link #commits}, each with the time by which its step began late. */
  LatencyHistogram responses() {
    return responses;
  }

  /** Returns the last time of {@link #commits}. */
  long lastCommitNs() {
    return lastCommitNs;
  }

  /** Returns the time spent on replacing full files, which a program would do in the background. */
  long upkeepNs() {
    return upkeepNs;
  }

  /** Opens the file, and makes one step to find out whether the file system takes it. */
  void open() throws IOException, UnavailableException {
    try {
      file = files.open(stream.method(), stream.layout());
      step();
      settle();
    } catch (InvalidArgumentException e) {
      if (!stream.method().direct()) {
        throw e;
      }
      throw new UnavailableException("O_DIRECT refused by the file system: " + e.getMessage());
    }
  }

  /** Makes the next step, and returns the number of bytes that it wrote. */
  long step() throws IOException, UnavailableException {
    return step(stream.bytesOf(steps++));
  }

  /** Like {@link #step()}, for a size up to the stream's largest. */
  long step(long wantedBytes) throws IOException, UnavailableException {
    long bytes = rounded(wantedBytes);
    if (offset + bytes > stream.fileBytes()) {
      long startNs = System.nanoTime();
      startAgain();
      upkeepNs += System.nanoTime() - startNs;
    }
    long eachBytes = writeBytes(bytes);
    long lastWriteNs = System.nanoTime();
    for (long left = bytes; left > 0; left -= eachBytes) {
      long length = Math.min(left, eachBytes);
      lastWriteNs = System.nanoTime();
      payload.write(file, length, offset);
      offset += length;
      dirtyBytes += length;
      if (stream.variation().writeBackBytes() > 0
          && dirtyBytes >= stream.variation().writeBackBytes()) {
        files.startWriteBack(stream.layout());
        dirtyBytes = 0;
      }
    }
    unsynced = !stream.synced();
    if (stream.synced()) {
      long syncNs = stream.method().syncsOnWrite() ? lastWriteNs : System.nanoTime();
      file.sync();
      long endNs = System.nanoTime();
      syncs.record(endNs - syncNs);
      lastCommitNs = endNs - lastWriteNs;
      commits.record(lastCommitNs);
      dirtyBytes = 0;
    }
    return bytes;
  }

  /** Makes a step of an unsynced stream durable, and returns how long both took in ns. */
  long timedCommit() throws IOException, UnavailableException {
    long startNs = System.nanoTime();
    step();
    settle();
    return System.nanoTime() - startNs;
  }

  /**
   * Makes the writes durable and returns to the start of the file, as at the end of a burst. A file
   * that has grown is replaced, as after a rewrite or a compaction.
   */
  void startAgain() throws IOException, UnavailableException {
    settle();
    offset = 0;
    if (stream.layout() != Layout.ZEROED) {
      file.close();
      files.deleteNewest();
      file = files.open(stream.method(), stream.layout());
    }
  }

  /**
   * Makes a round of writes durable. The next overwrites it, so it has the whole file to itself.
   */
  void endRound() throws IOException {
    settle();
    offset = stream.layout() == Layout.ZEROED ? 0 : offset;
  }

  /** Makes all that was written durable. */
  void settle() throws IOException {
    if (unsynced) {
      file.sync();
      unsynced = false;
    }
  }

  @Override
  public void close() throws IOException {
    try (ProbeFiles _ = files;
        LogFile _ = file) {
      file = null;
    }
  }
}
