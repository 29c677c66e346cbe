package org.ackmark.wal.commit;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import org.ackmark.wal.io.LogFile;

/**
 * A block-aligned, padded buffer that holds one commit group for direct I/O. One group can be
 * written while the next is being collected. Not thread-safe, except for {@link #free}.
 */
final class StagedGroup {
  private final int blockBytes;
  private final Progress progress;
  private final MemorySegment zeros;
  private MemorySegment memory;
  private LogFile file;
  private long fileOffset;
  private long bytes;
  private long firstLsn;
  private long lastLsn;

  StagedGroup(int capBytes, int blockBytes, Progress progress) {
    this.progress = progress;
    this.blockBytes = blockBytes;
    this.zeros = Arena.ofAuto().allocate(blockBytes);
    this.memory = allocate(capBytes);
  }

  private MemorySegment allocate(long bytes) {
    return Arena.ofAuto().allocate(padded(bytes), blockBytes);
  }

  private long padded(long length) {
    return (length + blockBytes - 1) & -blockBytes;
  }

  /** Empties the group; the next entries will be written at {@code offset} of {@code target}. */
  void begin(LogFile target, long offset, long lsn) {
    file = target;
    fileOffset = offset;
    firstLsn = lsn;
    lastLsn = lsn - 1;
    bytes = 0;
  }

  /** Whether an entry fits; the first one always does. */
  boolean fits(long entryBytes) {
    return bytes == 0 || bytes + entryBytes <= memory.byteSize();
  }

  long nextFileOffset() {
    return fileOffset + bytes;
  }

  /**
   * Copies one entry now. Records that arrive meanwhile still join the group; one copy of all
   * entries at the end would leave them out, and smaller groups cost more than it saves.
   */
  void add(MemorySegment source, long offset, long entryBytes) {
    if (entryBytes > memory.byteSize()) {
      memory = allocate(entryBytes); // one record larger than a group
    }
    MemorySegment.copy(source, offset, memory, bytes, entryBytes);
    bytes += entryBytes;
    lastLsn++;
  }

  long bytes() {
    return bytes;
  }

  long paddedBytes() {
    return padded(bytes);
  }

  long firstLsn() {
    return firstLsn;
  }

  long lastLsn() {
    return lastLsn;
  }

  synchronized void write() throws IOException {
    progress.requireWorking();
    long padded = padded(bytes);
    MemorySegment.copy(zeros, 0, memory, bytes, padded - bytes);
    file.write(memory, 0, padded, fileOffset);
  }

  /**
   * For a log that has ended. Waits for a write in flight, which could otherwise land in the log
   * after it was opened again.
   */
  synchronized void free() {
    memory = null;
  }
}
