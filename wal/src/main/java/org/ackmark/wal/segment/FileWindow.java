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

  /** Lets a record whose size is a power of two fit into little more, with its header. */
  private static final int HEADER_ROOM_BYTES = 4096;

  private final LogFile file;
  private final long sizeBytes;
  private final ReadBuffers buffers;
  private int windowBytes; // grows to the largest entry
  private MemorySegment own; // null before the first read, like the next two fields
  private MemorySegment memory; // own, or a chunk that was read ahead
  private ByteBuffer view;
  private long base; // file offset that corresponds to the memory's first byte
  private long start; // file offset of the first byte held
  private long end;

  private int moves; // in a row, each continuing where the last one ended
  private boolean mayReadAhead = CAN_READ_AHEAD;
  private ReadAhead ahead; // null while no thread reads ahead

  /** Closing the window closes {@code file}, and gives its memory back to {@code buffers}. */
  FileWindow(LogFile file, ReadBuffers buffers) throws IOException {
    this.file = file;
    this.buffers = buffers;
    this.sizeBytes = file.sizeBytes();
    this.windowBytes = (int) Math.min(WINDOW_BYTES, sizeBytes);
  }

  long sizeBytes() {
    return sizeBytes;
  }

  /** The window's memory; {@link #index} converts a file offset to a position in it. */
  MemorySegment memory() {
    return memory;
  }

  long index(long fileOffset) {
    return fileOffset - base;
  }

  /** Returns a view of bytes that the window holds; the next call reuses it. */
  ByteBuffer view(long fileOffset, int bytes) {
    int from = (int) index(fileOffset);
    return view.limit(from + bytes).position(from);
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
      ahead = new ReadAhead(file, end, sizeBytes, buffers);
    }
    return ahead == null ? read(at, bytes) : advance(at, bytes);
  }

  private boolean read(long at, int bytes) throws IOException {
    windowBytes = Math.max(windowBytes, bytes);
    int wanted = end == 0 ? Math.clamp(FIRST_READ_BYTES, bytes, windowBytes) : windowBytes;
    if (own == null || wanted > own.byteSize()) {
      MemorySegment small = own;
      own = buffers.take(rounded(wanted));
      buffers.give(small);
    }
    show(own);
    base = at;
    start = at;
    end = at + file.read(own, 0, wanted, at);
    return at + bytes <= end;
  }

  /** Rounds up to one of a few sizes, so that reads of other records can use the memory too. */
  private static int rounded(int bytes) {
    int room = bytes > WINDOW_BYTES ? HEADER_ROOM_BYTES : 0;
    return 2 * Integer.highestOneBit(Math.max(FIRST_READ_BYTES, bytes - room) - 1) + room;
  }

  private void show(MemorySegment next) {
    view = next.asByteBuffer().asReadOnlyBuffer();
    memory = next;
  }

  // Copies the rest of this window in front of the next one, which begins where this one ends.
  private boolean advance(long at, int bytes) throws IOException {
    long left = end - at;
    if (moves == 0 || left > ReadAhead.HEADROOM_BYTES || bytes > left + ReadAhead.CHUNK_BYTES) {
      stopReadingAhead();
      mayReadAhead = moves == 0; // records of this size are read one by one
      return read(at, bytes);
    }
    ReadAhead.Chunk next = ahead.take();
    MemorySegment.copy(memory, index(at), next.memory(), ReadAhead.HEADROOM_BYTES - left, left);
    ahead.release();
    show(next.memory());
    base = next.fileOffset() - ReadAhead.HEADROOM_BYTES;
    start = at;
    end = next.fileOffset() + next.bytes();
    return at + bytes <= end;
  }

  private void stopReadingAhead() {
    ReadAhead running = ahead;
    ahead = null;
    if (running != null) {
      running.close();
    }
  }

  @Override
  public void close() throws IOException {
    try (file) {
      stopReadingAhead();
      MemorySegment used = own;
      own = null; // given back only once
      buffers.give(used);
    }
  }
}
