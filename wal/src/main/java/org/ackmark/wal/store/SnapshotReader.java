package org.ackmark.wal.store;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.ackmark.wal.io.LogFile;

/**
 * Reads a snapshot file and verifies each chunk's CRC before using its data. It can follow a file
 * that is still being written. Not thread-safe. It allocates memory only for the loaded entries and
 * for a buffer that fits the longest chunk.
 */
final class SnapshotReader {
  private final CRC32C crc = new CRC32C();
  private final String name;
  private final long lsn;
  private final Consumer<byte[]> entries;
  private byte[] lastCell; // null before the first entry
  private long expectedCount;
  private long count;
  private long fileOffset;
  private boolean ended;

  // valid only during one call of readOn
  private Arena arena;
  private LogFile file;
  private long sizeBytes;
  private MemorySegment memory;

  SnapshotReader(String name, long lsn, Consumer<byte[]> entries) {
    this.name = name;
    this.lsn = lsn;
    this.entries = entries;
  }

  /** Throws {@link CorruptSnapshotException} with the offset at which the file is damaged. */
  static StoreState read(String name, long lsn, LogFile file) throws IOException {
    TableBuilder cells = new TableBuilder();
    new SnapshotReader(name, lsn, cells::add).readRest(file);
    return new StoreState(lsn, 0, cells.table());
  }

  /** Whether this reader has read the snapshot of {@code ofLsn} at most up to {@code offset}. */
  boolean isBefore(long ofLsn, long offset) {
    return ofLsn == lsn && fileOffset <= offset;
  }

  /** Reads the chunks that the file has gained, and leaves an incomplete one for the next call. */
  void readWritten(LogFile growing) throws IOException {
    readOn(growing, /* whole= */ false, Long.MAX_VALUE);
  }

  /** Reads up to the end of the snapshot, which must be the end of the file. */
  void readRest(LogFile complete) throws IOException {
    var _ = readSome(complete, Long.MAX_VALUE - fileOffset);
  }

  /**
   * Like {@link #readRest}, but stops at the first chunk after so many bytes, and then returns
   * false.
   */
  boolean readSome(LogFile complete, long bytes) throws IOException {
    readOn(complete, /* whole= */ true, fileOffset + bytes);
    if (!ended) {
      return false;
    }
    check(fileOffset == sizeBytes, fileOffset, "unexpected bytes after the end of the snapshot");
    check(
        count == expectedCount,
        fileOffset,
        "entries=" + count + ", but the header specifies " + expectedCount);
    return true;
  }

  private void readOn(LogFile opened, boolean whole, long toOffset) throws IOException {
    try (Arena confined = Arena.ofConfined()) {
      arena = confined;
      file = opened;
      sizeBytes = file.sizeBytes();
      memory = MemorySegment.NULL;
      if (fileOffset == 0 && (whole || holds(SnapshotFormat.HEADER_BYTES))) {
        ByteBuffer header = next(SnapshotFormat.HEADER_BYTES);
        crc.update(header.duplicate());
        expectedCount = SnapshotFormat.count(name, lsn, header);
      }
      while (fileOffset > 0 && fileOffset < toOffset && !ended && (whole || holdsChunk())) {
        ended = !chunk();
      }
    }
  }

  private boolean holds(long bytes) {
    return sizeBytes - fileOffset >= bytes;
  }

  private boolean holdsChunk() throws IOException {
    int frameBytes = SnapshotFormat.LENGTH_BYTES + SnapshotFormat.CRC_BYTES;
    return holds(frameBytes)
        && holds(frameBytes + (long) peek(SnapshotFormat.LENGTH_BYTES).getInt());
  }

  private void check(boolean holds, long offset, String otherwise) throws CorruptSnapshotException {
    SnapshotFormat.check(holds, name, offset, otherwise);
  }

  /** Reads the next chunk; returns false when it was the end mark. */
  private boolean chunk() throws IOException {
    long start = fileOffset;
    ByteBuffer lengthField = next(SnapshotFormat.LENGTH_BYTES);
    crc.update(lengthField.duplicate());
    int length = lengthField.getInt();
    check(
        length >= 0 && length <= SnapshotFormat.MAX_CHUNK_BYTES,
        start,
        "a chunk has an invalid length, bytes=" + length);
    ByteBuffer chunk = next(length + SnapshotFormat.CRC_BYTES);
    crc.update(chunk.duplicate().limit(length));
    check(chunk.getInt(length) == (int) crc.getValue(), start, "the checksum does not match");
    chunk.limit(length);
    while (chunk.hasRemaining()) {
      add(SnapshotFormat.takeEntry(name, start + SnapshotFormat.LENGTH_BYTES, chunk));
    }
    return length > 0;
  }

  private void add(byte[] cell) throws CorruptSnapshotException {
    check(
        lastCell == null || Cells.compare(lastCell, cell) < 0,
        fileOffset,
        "keys are not in ascending order");
    lastCell = cell;
    count++;
    entries.accept(cell);
  }

  /** Reads the next {@code bytes} bytes of the file; the buffer is valid until the next call. */
  private ByteBuffer next(int bytes) throws IOException {
    ByteBuffer read = peek(bytes);
    fileOffset += bytes;
    return read;
  }

  private ByteBuffer peek(int bytes) throws IOException {
    check(holds(bytes), fileOffset, "the file ends early");
    if (memory.byteSize() < bytes) { // at least doubles, so that few buffers are left unused
      memory = arena.allocate(Math.min(sizeBytes, Math.max(bytes, 2 * memory.byteSize())));
    }
    long read = file.read(memory, 0, bytes, fileOffset);
    check(read == bytes, fileOffset, "the file ends early");
    return memory.asSlice(0, bytes).asByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
  }
}
