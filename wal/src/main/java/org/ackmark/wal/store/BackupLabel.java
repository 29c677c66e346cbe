package org.ackmark.wal.store;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.ackmark.wal.CorruptLogException;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.io.WholeFile;

/**
 * The file that says what a backup held when its last update finished. It shows whether records or
 * the snapshot were lost or added since. All fields are little-endian.
 *
 * <pre>
 *   0       8         12         16         24             32          48
 *   | magic | version | updating | last LSN | snapshot LSN | source ID | CRC32C |
 * </pre>
 *
 * @param updating whether a later update has begun, which may have added records and a snapshot
 * @param snapshotLsn 0 when there was no snapshot
 * @param sourceId the ID of the store's log; {@link #NO_ID} for a backup of a log
 */
record BackupLabel(boolean updating, long lastLsn, long snapshotLsn, UUID sourceId) {
  static final String NAME = "backup.label";
  static final String TEMPORARY = "backup.label.new";
  static final UUID NO_ID = new UUID(0, 0);

  private static final long MAGIC = 0x314b_4341_424b_4341L; // ACKBACK1
  private static final int VERSION = 1;
  private static final int CRC_OFFSET = 48;
  private static final int BYTES = CRC_OFFSET + Integer.BYTES;

  /** Throws {@link CorruptLogException} when the file is damaged. */
  static BackupLabel load(Disk disk) throws IOException {
    try (Arena arena = Arena.ofConfined();
        LogFile file = disk.open(NAME, FileMethod.FDATASYNC)) {
      MemorySegment memory = arena.allocate(BYTES + 1);
      long bytes = file.read(memory, 0, memory.byteSize(), 0);
      ByteBuffer in = memory.asByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
      check(bytes == BYTES && in.getLong() == MAGIC, 0, "not the label of a backup");
      check(in.getInt(CRC_OFFSET) == crc(in), CRC_OFFSET, "the checksum does not match");
      int version = in.getInt();
      check(version == VERSION, 8, "unsupported format version=" + version + ", expected 1");
      return new BackupLabel(
          in.getInt() != 0, in.getLong(), in.getLong(), new UUID(in.getLong(), in.getLong()));
    }
  }

  /** Replaces the file atomically; durable on return. */
  void store(Disk disk) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment memory = arena.allocate(BYTES);
      ByteBuffer out = memory.asByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
      out.putLong(MAGIC).putInt(VERSION).putInt(updating ? 1 : 0);
      out.putLong(lastLsn).putLong(snapshotLsn);
      out.putLong(sourceId.getMostSignificantBits()).putLong(sourceId.getLeastSignificantBits());
      out.putInt(crc(out));
      WholeFile.write(disk, TEMPORARY, NAME, file -> file.write(memory, 0, BYTES, 0));
    }
  }

  private static int crc(ByteBuffer content) {
    CRC32C crc = new CRC32C();
    crc.update(content.slice(0, CRC_OFFSET));
    return (int) crc.getValue();
  }

  private static void check(boolean holds, long offset, String reason) throws CorruptLogException {
    if (!holds) {
      throw new CorruptLogException(NAME, offset, 0, reason);
    }
  }
}
