package org.ackmark.wal.segment;

import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import org.ackmark.wal.io.LogFile;

/**
 * A sliding read buffer over a file. After several sequential reads, a background thread starts
 * reading ahead. Not thread-safe.
 */
final class FileWindow implements Closeable {
  /** Fits into a CPU's own cache, so that the bytes are still there when they are checked. */
  private static final int WINDOW_BYTES = 256 << 10;

  /** A reader of a few records, or of the tail, needs no more than its first read brings. */
  private static final int FIRST_READ_BYTES = 16 << 10;

  /** A short log, or one batch for a replica, is read in less time than a thread takes to start. */
  private static final int MOVES_BEFORE_READING_AHEAD = 8;

  private static final boolean CAN_READ_AHEAD = Runtime.getRuntime().availableProcessors() > 1;

  /**
   * Memory and a view of it. It does not belong to an arena, because each checksum of an arena's
   * memory would first have to lock the arena.
   */
  record Memory(MemorySegment segment, ByteBuffer view) {
    static Memory ofBytes(int bytes) {
      ByteBuffer buffer = ByteBuffer.allocateDirect(bytes);
      return new Memory(MemorySegment.ofBuffer(buffer), buffer.asReadOnlyBuffer());
    }
  }

  private final LogFile file;
  private final long sizeBytes;
  private Memory own;
  private Memory memory;
  private long base; // file offset that corresponds to the memory's first byte
  private long start; // file offset of the first byte held
  private long end;

  private int moves; // in a row, each continuing where the last one ended
  private boolean mayReadAhead = CAN_READ_AHEAD;
  private ReadAhead ahead; // null while no thread reads ahead

  /** Closing the window closes {@code file}. */
  FileWindow(LogFile file) throws IOException {
    this(file, null);
  }

  /** Uses the memory of an earlier window, unless that is null. */
  FileWindow(LogFile file, Memory spare) throws IOException {
    this.file = file;
    this.sizeBytes = file.sizeBytes();
    int bytes = (int) Math.min(WINDOW_BYTES, sizeBytes);
    this.own = spare != null && spare.segment.byteSize() >= bytes ? spare : Memory.ofBytes(bytes);
    this.memory = own;
  }

  /** Memory for a later window, once this one is closed; null if it has grown for a record. */
  Memory spare() {
    ByteBuffer unused = own.view.duplicate(); // a visitor may have changed the byte order
    return own.segment.byteSize() <= WINDOW_BYTES ? new Memory(own.segment, unused) : null;
  }

  long sizeBytes() {
    return sizeBytes;
  }

  /** The window's memory; {@link #index} converts a file offset to a position in it. */
  MemorySegment memory() {
    return memory.segment;
  }

  long index(long fileOffset) {
    return fileOffset - base;
  }

  /** Returns a view of bytes that the window holds; the next call reuses it. */
  ByteBuffer view(long fileOffset, int bytes) {
    int from = (int) index(fileOffset);
    return memory.view.limit(from + bytes).position(from);
  }

  /** Makes the window hold these bytes; returns false when the file ends before. */
  boolean cover(long at, int bytes) throws IOException {
    if (at >= start && at + bytes <= end) {
      return true;
    }
    if (at + bytes > sizeBytes) {
      return false;
    }
    moves = at >= start && at <= end ? moves + 1 : 0;
    if (ahead == null && mayReadAhead && moves > MOVES_BEFORE_READING_AHEAD) {
      ahead = new ReadAhead(file, end, sizeBytes);
    }
    return ahead == null ? read(at, bytes) : advance(at, bytes);
  }

  private boolean read(long at, int bytes) throws IOException {
    if (bytes > own.segment.byteSize()) {
      own = Memory.ofBytes(bytes);
    }
    long wanted = end == 0 ? Math.max(bytes, FIRST_READ_BYTES) : Long.MAX_VALUE;
    memory = own;
    base = at;
    start = at;
    end = at + file.read(own.segment, 0, Math.min(wanted, own.segment.byteSize()), at);
    return at + bytes <= end;
  }

  // Copies the rest of this window in front of the next one, which begins where this one ends.
  private boolean advance(long at, int bytes) throws IOException {
    long left = end - at;
    if (moves == 0 || left > ReadAhead.HEADROOM_BYTES || bytes > left + ReadAhead.CHUNK_BYTES) {
      ahead.close();
      ahead = null;
      mayReadAhead = moves == 0; // records of this size are read one by one
      return read(at, bytes);
    }
    ReadAhead.Chunk next = ahead.take();
    MemorySegment.copy(
        memory.segment, index(at), next.memory().segment, ReadAhead.HEADROOM_BYTES - left, left);
    ahead.release();
    memory = next.memory();
    base = next.fileOffset() - ReadAhead.HEADROOM_BYTES;
    start = at;
    end = next.fileOffset() + next.bytes();
    return at + bytes <= end;
  }

  @Override
  public void close() throws IOException {
    try (file) {
      if (ahead != null) {
        ahead.close();
      }
    }
  }
}
