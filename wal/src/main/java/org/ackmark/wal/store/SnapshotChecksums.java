package org.ackmark.wal.store;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;
import org.ackmark.wal.io.LogFile;

/** Checks the CRCs of a snapshot file in 1 MiB of memory, whatever its size. Single use. */
final class SnapshotChecksums {
  private final CRC32C crc = new CRC32C();
  private final String name;
  private final LogFile file;
  private final MemorySegment memory;
  private long offset;

  private SnapshotChecksums(String name, LogFile file, Arena arena) throws IOException {
    this.name = name;
    this.file = file;
    this.memory =
        arena.allocate(
            Math.clamp(file.sizeBytes(), SnapshotFormat.HEADER_BYTES, SnapshotFormat.CHUNK_BYTES));
  }

  /** Throws {@link CorruptSnapshotException} with the offset at which the file is damaged. */
  static void check(String name, long lsn, LogFile file) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      SnapshotChecksums sums = new SnapshotChecksums(name, file, arena);
      SnapshotFormat.count(name, lsn, sums.summed(SnapshotFormat.HEADER_BYTES));
      while (sums.chunk()) {}
      SnapshotFormat.check(
          sums.offset == file.sizeBytes(),
          name,
          sums.offset,
          "unexpected bytes after the end of the snapshot");
    }
  }

  /** Returns false after the end mark. */
  private boolean chunk() throws IOException {
    long start = offset;
    int length = summed(SnapshotFormat.LENGTH_BYTES).getInt();
    for (long left = length; left > 0; left -= memory.byteSize()) {
      summed(Math.min(left, memory.byteSize()));
    }
    boolean matches = next(SnapshotFormat.CRC_BYTES).getInt() == (int) crc.getValue();
    SnapshotFormat.check(matches, name, start, "the checksum does not match");
    return length > 0;
  }

  private ByteBuffer summed(long bytes) throws IOException {
    ByteBuffer part = next(bytes);
    crc.update(part.duplicate());
    return part;
  }

  private ByteBuffer next(long bytes) throws IOException {
    boolean whole = file.read(memory, 0, bytes, offset) == bytes;
    SnapshotFormat.check(whole, name, offset, "the file ends early");
    offset += bytes;
    return memory.asSlice(0, bytes).asByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
  }
}
