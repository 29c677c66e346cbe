package org.ackmark.wal.store;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.ackmark.wal.io.LogFile;

/**
 * Reads a snapshot file and verifies each chunk's CRC before using its data. Not thread-safe. It
 * allocates memory only for the loaded entries and for a buffer that fits the longest chunk.
 */
final class SnapshotReader implements AutoCloseable {
  private final Arena arena = Arena.ofConfined();
  private final CRC32C crc = new CRC32C();
  private final String name;
  private final LogFile file;
  private final long sizeBytes;
  private final Consumer<byte[]> entries;
  private byte[] lastCell; // null before the first entry
  private long count;
  private long fileOffset;
  private MemorySegment memory;

  private SnapshotReader(String name, LogFile file, Consumer<byte[]> entries) throws IOException {
    this.entries = entries;
    this.name = name;
    this.file = file;
    this.sizeBytes = file.sizeBytes();
    this.memory =
        arena.allocate(Math.min(sizeBytes, SnapshotFormat.CHUNK_BYTES + SnapshotFormat.CRC_BYTES));
  }

  /** Throws {@link CorruptSnapshotException} with the offset at which the file is damaged. */
  static StoreState read(String name, long lsn, LogFile file) throws IOException {
    List<byte[]> cells = new ArrayList<>();
    read(name, lsn, file, cells::add);
    return new StoreState(lsn, 0, Table.ofSorted(cells));
  }

  /** Like {@link #read(String, long, LogFile)}, but keeps only one chunk in memory. */
  static void verify(String name, long lsn, LogFile file) throws IOException {
    read(name, lsn, file, _ -> {});
  }

  private static void read(String name, long lsn, LogFile file, Consumer<byte[]> entries)
      throws IOException {
    try (SnapshotReader reader = new SnapshotReader(name, file, entries)) {
      ByteBuffer header = reader.next(SnapshotFormat.HEADER_BYTES);
      reader.crc.update(header.duplicate());
      long count = SnapshotFormat.count(name, lsn, header);
      while (reader.chunk()) {}
      reader.checkEnd(count);
    }
  }

  private void checkEnd(long expected) throws CorruptSnapshotException {
    check(fileOffset == sizeBytes, fileOffset, "unexpected bytes after the end of the snapshot");
    check(
        count == expected,
        fileOffset,
        "entries=" + count + ", but the header specifies " + expected);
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
    check(sizeBytes - fileOffset >= bytes, fileOffset, "the file ends early");
    if (memory.byteSize() < bytes) {
      memory = arena.allocate(SnapshotFormat.MAX_CHUNK_BYTES + SnapshotFormat.CRC_BYTES);
    }
    long read = file.read(memory, 0, bytes, fileOffset);
    check(read == bytes, fileOffset, "the file ends early");
    fileOffset += bytes;
    return memory.asSlice(0, bytes).asByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
  }

  @Override
  public void close() {
    arena.close();
  }
}
