package org.ackmark.wal.directory;

import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;

/**
 * Protects the directory of a replica. A record that is appended there without the replicated log
 * could take the place of an acknowledged one, so a log in such a directory can only be read,
 * unless its replica has opened it.
 */
public final class ReplicaDirectory {
  /** The name of a replica's term file. An application may have its own file of that name. */
  public static final String TERMS = "terms";

  /**
   * An empty file beside it: the log has had a store's snapshot. Versions up to 1.0.0 neither write
   * nor mind it.
   */
  public static final String STORE_MARK = "terms.store";

  private static final byte[] MAGIC = "ACKTERM1".getBytes(StandardCharsets.US_ASCII);
  private static final int MIN_BYTES = 60;
  private static final int MAX_BYTES = 4 << 20;

  private static final ScopedValue<Boolean> BY_REPLICA = ScopedValue.newInstance();

  private ReplicaDirectory() {}

  /** For the replicated log only: logs that {@code opening} opens on this thread can be changed. */
  public static <T> T asReplica(ScopedValue.CallableOp<T, IOException> opening) throws IOException {
    return ScopedValue.where(BY_REPLICA, true).call(opening);
  }

  /** Whether a log that this thread opens in {@code disk} must refuse changes. Blocks to read. */
  public static boolean isReadOnly(Disk disk) throws IOException {
    return !BY_REPLICA.isBound() && holdsTerms(disk);
  }

  /**
   * Whether the directory holds a term file of any version, also a damaged one. An empty file does
   * not count, because nothing tells whose it is. Blocks on disk I/O.
   */
  public static boolean holdsTerms(Disk disk) throws IOException {
    byte[] content = disk.list().contains(TERMS) ? read(disk) : new byte[0];
    int matching = 0;
    for (int i = 0; i < Math.min(MAGIC.length, content.length); i++) {
      matching += content[i] == MAGIC[i] ? 1 : 0;
    }
    if (matching > MAGIC.length / 2 || content.length < MIN_BYTES) {
      return matching > MAGIC.length / 2;
    }
    int crcAt = content.length - Integer.BYTES;
    CRC32C crc = new CRC32C(); // fits if only the magic number is lost
    crc.update(MAGIC);
    crc.update(content, MAGIC.length, crcAt - MAGIC.length);
    return ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN).getInt(crcAt)
            == (int) crc.getValue()
        || Arrays.equals(content, new byte[content.length]); // its blocks were lost
  }

  private static byte[] read(Disk disk) throws IOException {
    Path path = disk.path().map(directory -> directory.resolve(TERMS)).orElse(null);
    if (path != null && !Files.isWritable(path)) { // a disk opens files for writing too
      try (InputStream in =
          Files.isReadable(path) ? Files.newInputStream(path) : InputStream.nullInputStream()) {
        return in.readNBytes(MAX_BYTES);
      }
    }
    try (Arena arena = Arena.ofConfined();
        LogFile file = disk.open(TERMS, FileMethod.FDATASYNC)) {
      MemorySegment content = arena.allocate(Math.min(file.sizeBytes(), MAX_BYTES));
      var _ = file.read(content, 0, content.byteSize(), 0);
      return content.toArray(ValueLayout.JAVA_BYTE);
    }
  }
}
