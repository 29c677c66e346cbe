package org.ackmark.bench.crash.catalogue;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32C;
import org.ackmark.wal.RecordVisitor;

/** The format of a record in a file: its length, which is never 0, its checksum and its bytes. */
final class Frames {
  static final int HEADER_BYTES = 2 * Integer.BYTES;

  /** Receives records, each valid only during the call. */
  interface Sink {
    void accept(ByteBuffer record) throws IOException;
  }

  /** Where the whole records of a file end, and whether a broken one follows. */
  record End(long offset, boolean torn) {}

  private Frames() {}

  static ByteBuffer of(ByteBuffer record) {
    return ByteBuffer.allocate(HEADER_BYTES + record.remaining())
        .putInt(record.remaining())
        .putInt(checksum(record))
        .put(record.duplicate())
        .flip();
  }

  static Sink numbered(RecordVisitor visitor) {
    AtomicLong lsn = new AtomicLong();
    return record -> visitor.visit(lsn.incrementAndGet(), record.asReadOnlyBuffer());
  }

  /** Returns the offset behind the bytes. */
  static long write(FileChannel file, long offset, ByteBuffer bytes) throws IOException {
    long end = offset;
    while (bytes.hasRemaining()) {
      end += file.write(bytes, end);
    }
    return end;
  }

  static End scan(Path file, long from, Sink sink) throws IOException {
    long size = Files.size(file);
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(file), 1 << 16))) {
      in.skipNBytes(from);
      byte[] bytes = new byte[0];
      long offset = from;
      while (size - offset >= HEADER_BYTES) {
        int length = in.readInt();
        int checksum = in.readInt();
        if (length <= 0 || length > size - offset - HEADER_BYTES) {
          return new End(offset, length != 0);
        }
        if (length > bytes.length) {
          bytes = new byte[length];
        }
        in.readFully(bytes, 0, length);
        ByteBuffer record = ByteBuffer.wrap(bytes, 0, length);
        if (checksum(record) != checksum) {
          return new End(offset, true);
        }
        sink.accept(record);
        offset += HEADER_BYTES + length;
      }
      return new End(offset, false);
    }
  }

  /** Makes the records before {@code end} durable, and removes all behind it for good. */
  static void cut(FileChannel file, long end) throws IOException {
    // On the disk, the last block may hold stale records beyond the file's size. This rewrites it.
    write(file, end, ByteBuffer.allocate(1));
    file.truncate(end);
    file.force(true);
  }

  private static int checksum(ByteBuffer record) {
    CRC32C crc = new CRC32C();
    crc.update(record.duplicate());
    return (int) crc.getValue();
  }
}
