package org.ackmark.wal.store;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.ackmark.wal.CorruptLogException;
import org.ackmark.wal.directory.WholeFile;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;

/**
 * The file that says what a backup held when its last update finished. It shows whether records or
 * the snapshot were lost or added since. All fields are little-endian.
 *
 * <pre>
 *   0       8         12         16         24             32          48
 *   | magic | version | updating | last LSN | snapshot LSN | source ID |
 *   48       56          64      72
 *   | origin | first LSN | state | CRC32C |        version 1 has only the CRC32C here
 * </pre>
 *
 * <p>Version 3 has the {@link Attempt} before the CRC32C. A finished update writes version 2.
 *
 * @param updating whether a later update has begun, which may have added records and a snapshot
 * @param snapshotLsn 0 when there was no snapshot
 * @param sourceId the ID of the source's log; {@link #NO_ID} if unknown
 * @param origin what the source gave as the {@linkplain org.ackmark.wal.Wal#originOf origin} of the
 *     last record; 0 if unknown, like the next two
 * @param firstLsn the backup's low-water mark
 * @param state {@link StoredBackup#digestOfFiles}; while updating, the origin that the backup's own
 *     log gives to the added records
 */
record BackupLabel(
    boolean updating,
    long lastLsn,
    long snapshotLsn,
    UUID sourceId,
    long origin,
    long firstLsn,
    long state,
    Attempt attempt) {
  /**
   * The update that has begun. While the source gives {@code goalLsn} the same origin, it has
   * replaced nothing that this update has kept or added.
   *
   * @param keptLsn the backup's last record before the update added any
   * @param goalLsn the last record that it set out to copy
   * @param goalOrigin 0 if unknown
   */
  record Attempt(long keptLsn, long goalLsn, long goalOrigin) {
    static final Attempt NONE = new Attempt(0, 0, 0);
  }

  static final String NAME = "backup.label";
  static final String TEMPORARY = "backup.label.new";
  static final UUID NO_ID = new UUID(0, 0);

  private static final long MAGIC = 0x314b_4341_424b_4341L; // ACKBACK1
  private static final List<Integer> BYTES_BY_VERSION = List.of(52, 76, 100);

  BackupLabel(
      boolean updating,
      long lastLsn,
      long snapshotLsn,
      UUID sourceId,
      long origin,
      long firstLsn,
      long state) {
    this(updating, lastLsn, snapshotLsn, sourceId, origin, firstLsn, state, Attempt.NONE);
  }

  /** Throws {@link CorruptLogException} when the file is damaged. */
  static BackupLabel load(Disk disk) throws IOException {
    try (Arena arena = Arena.ofConfined();
        LogFile file = disk.open(NAME, FileMethod.FDATASYNC)) {
      MemorySegment memory = arena.allocate(BYTES_BY_VERSION.getLast() + 1L);
      int bytes = (int) file.read(memory, 0, memory.byteSize(), 0);
      ByteBuffer in = memory.asByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
      check(
          bytes >= BYTES_BY_VERSION.getFirst() && in.getLong() == MAGIC,
          0,
          "not the label of a backup");
      int crcAt = bytes - Integer.BYTES;
      check(in.getInt(crcAt) == crc(in, crcAt), crcAt, "the checksum does not match");
      int version = in.getInt();
      check(
          version > 0 && version == BYTES_BY_VERSION.indexOf(bytes) + 1,
          8,
          "unsupported format version="
              + version
              + ", expected at most "
              + BYTES_BY_VERSION.size());
      in.putInt(crcAt, 0); // so the fields that older versions lack are 0
      return new BackupLabel(
          in.getInt() != 0,
          in.getLong(),
          in.getLong(),
          new UUID(in.getLong(), in.getLong()),
          in.getLong(),
          in.getLong(),
          in.getLong(),
          new Attempt(in.getLong(), in.getLong(), in.getLong()));
    }
  }

  boolean isOf(UUID logId) {
    return !logId.equals(NO_ID) && logId.equals(sourceId);
  }

  /** Returns this label as an update from that source leaves it until it has finished. */
  BackupLabel updating(UUID id, long sourceOrigin, long ownOrigin, Attempt begun) {
    return new BackupLabel(
        true, lastLsn, snapshotLsn, id, sourceOrigin, firstLsn, ownOrigin, begun);
  }

  /** Replaces the file atomically; durable on return. */
  void store(Disk disk) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      int version = attempt.equals(Attempt.NONE) ? 2 : 3;
      MemorySegment memory = arena.allocate(BYTES_BY_VERSION.get(version - 1));
      ByteBuffer out = memory.asByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
      out.putLong(MAGIC).putInt(version).putInt(updating ? 1 : 0);
      out.putLong(lastLsn).putLong(snapshotLsn);
      out.putLong(sourceId.getMostSignificantBits()).putLong(sourceId.getLeastSignificantBits());
      out.putLong(origin).putLong(firstLsn).putLong(state);
      if (version == 3) {
        out.putLong(attempt.keptLsn).putLong(attempt.goalLsn).putLong(attempt.goalOrigin);
      }
      out.putInt(crc(out, out.position()));
      WholeFile.write(disk, TEMPORARY, NAME, file -> file.write(memory, 0, memory.byteSize(), 0));
    }
  }

  private static int crc(ByteBuffer content, int bytes) {
    CRC32C crc = new CRC32C();
    crc.update(content.slice(0, bytes));
    return (int) crc.getValue();
  }

  private static void check(boolean holds, long offset, String reason) throws CorruptLogException {
    if (!holds) {
      throw new CorruptLogException(NAME, offset, 0, reason);
    }
  }
}
