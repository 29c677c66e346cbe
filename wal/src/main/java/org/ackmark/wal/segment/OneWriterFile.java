package org.ackmark.wal.segment;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.locks.ReentrantLock;
import org.ackmark.wal.io.ForwardingFile;
import org.ackmark.wal.io.LogFile;

/**
 * A log file wrapper that serialises writes. Thread-safe.
 *
 * <p>The wrapper is needed on btrfs. With concurrent {@code O_DIRECT | O_DSYNC} writes, a crash can
 * leave a btrfs block without its checksum (seen with Linux 7.3). Reading that block fails with
 * EIO, and the log does not open.
 */
final class OneWriterFile extends ForwardingFile {
  private final ReentrantLock turn = new ReentrantLock(true); // groups stay in their order

  OneWriterFile(LogFile below) {
    super(below);
  }

  @Override
  public void write(MemorySegment source, long sourceOffset, long lengthBytes, long fileOffset)
      throws IOException {
    turn.lock();
    try {
      super.write(source, sourceOffset, lengthBytes, fileOffset);
    } finally {
      turn.unlock();
    }
  }
}
