package org.ackmark.wal.store;

import java.nio.ByteBuffer;

/**
 * Defines the little-endian layout of a key-value store snapshot file. Field offsets are confined
 * to this class.
 *
 * <pre>
 *          0        8         12       16      24      32
 *   header | magic  | version | zeros  | LSN   | count |
 *
 *          0        4                  4+n     8+n
 *   chunk  | n      | entries, n bytes | CRC32C|            any number, none empty
 *   end    | 0      | CRC32C |                              and the file ends
 *
 *          0            4              8        16    16+k  16+k+v
 *   entry  | key length | value length | version | key | value |
 *          |     k      | v, or -1 in a tombstone|
 * </pre>
 *
 * <p>Each CRC32C covers every byte of the file before it except the earlier CRCs. A damaged,
 * missing or misplaced chunk is therefore detected by the next CRC, and no chunk is used before its
 * CRC has been checked. The earlier CRCs must be excluded, because data followed by its own CRC
 * always has the same CRC. Including them would make each CRC independent of the earlier chunks.
 *
 * <p>Entries are sorted by key and never span chunks. The header's {@code count} is the number of
 * entries, including tombstones.
 */
final class SnapshotFormat {
  /** {@code ACKSNAP1} in ASCII. */
  static final long MAGIC = 0x3150_414e_534b_4341L;

  /** The version that this code writes and the only one it reads. */
  static final int VERSION = 1;

  static final int HEADER_BYTES = 32;
  static final int LENGTH_BYTES = Integer.BYTES;
  static final int CRC_BYTES = Integer.BYTES;
  static final int ENTRY_HEADER_BYTES = 2 * LENGTH_BYTES + Long.BYTES;

  /** A chunk is no longer than this, unless it holds only one entry. */
  static final int CHUNK_BYTES = 1 << 20;

  /** The size of the longest entry: a chunk may hold only one. */
  static final int MAX_CHUNK_BYTES =
      ENTRY_HEADER_BYTES + KeyValue.MAX_KEY_BYTES + KeyValue.MAX_VALUE_BYTES;

  private static final int TOMBSTONE = -1;

  private SnapshotFormat() {}

  static void putHeader(long lsn, long count, ByteBuffer out) {
    out.putLong(MAGIC).putInt(VERSION).putInt(0).putLong(lsn).putLong(count);
  }

  static long count(String file, long expectedLsn, ByteBuffer header)
      throws CorruptSnapshotException {
    check(header.getLong() == MAGIC, file, 0, "not a snapshot: the magic number is missing");
    int version = header.getInt();
    check(version == VERSION, file, 8, "unsupported format version=" + version + ", expected 1");
    check(header.getInt() == 0, file, 12, "reserved header bytes are not zero");
    long lsn = header.getLong();
    check(lsn == expectedLsn, file, 16, "lsn=" + lsn + " does not match the file name");
    return header.getLong();
  }

  /** Recognises a header also after a few flipped bits. Missing bytes must be zeros. */
  static Author author(ByteBuffer header, long lsn) {
    if (Long.bitCount(header.getLong(0) ^ MAGIC) <= Byte.SIZE) {
      return Author.STORE;
    }
    boolean blank = header.equals(ByteBuffer.allocate(HEADER_BYTES));
    return blank || header.getLong(16) == lsn ? Author.UNKNOWN : Author.OTHER;
  }

  static int entryBytes(byte[] cell) {
    return ENTRY_HEADER_BYTES + cell.length - Cells.keyFrom(cell);
  }

  static void putEntry(byte[] cell, ByteBuffer out) {
    out.putInt(Cells.keyBytes(cell));
    out.putInt(Cells.hasValue(cell) ? Cells.valueBytes(cell) : TOMBSTONE);
    out.putLong(Cells.version(cell));
    out.put(cell, Cells.keyFrom(cell), cell.length - Cells.keyFrom(cell));
  }

  /** {@code at} is the file offset of {@code chunk}'s start. */
  static byte[] takeEntry(String file, long at, ByteBuffer chunk) throws CorruptSnapshotException {
    long offset = at + chunk.position();
    check(chunk.remaining() >= ENTRY_HEADER_BYTES, file, offset, "an entry spans chunks");
    int keyBytes = chunk.getInt();
    int valueBytes = chunk.getInt();
    long version = chunk.getLong();
    check(
        keyBytes > 0
            && keyBytes <= KeyValue.MAX_KEY_BYTES
            && valueBytes >= TOMBSTONE
            && valueBytes <= KeyValue.MAX_VALUE_BYTES
            && chunk.remaining() >= keyBytes + Math.max(valueBytes, 0),
        file,
        offset,
        "an entry has an invalid key or value length");
    check(
        version > 0 || (version == 0 && valueBytes != TOMBSTONE),
        file,
        offset,
        "an entry has an invalid version");
    return Cells.take(
        chunk, keyBytes, valueBytes == TOMBSTONE ? Cells.NO_VALUE : valueBytes, version);
  }

  static void check(boolean holds, String file, long offset, String otherwise)
      throws CorruptSnapshotException {
    if (!holds) {
      throw new CorruptSnapshotException(file, offset, otherwise);
    }
  }
}
