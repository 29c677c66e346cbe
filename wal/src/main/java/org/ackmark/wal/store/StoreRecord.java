package org.ackmark.wal.store;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;

/**
 * Encodes and decodes a batch of key-value changes as one log record. Integers are little-endian.
 * In the diagram, the first field is the type byte, and a number after a field name is the field's
 * size in bytes.
 *
 * <pre>
 *   PUT              | 1 | key length 4 | value length 4 | key | value |
 *   DELETE           | 2 | key length 4 | key |
 *   PUT_IF_NEWER     | 3 | version 8 | key length 4 | value length 4 | key | value |
 *   DELETE_IF_NEWER  | 4 | version 8 | key length 4 | key |
 *   BATCH            | 5 | count 4 | changes as above, at least two |
 * </pre>
 *
 * <p>Type 0 is invalid, so zeros are not a valid record. A batch is one record, so it is replayed
 * whole or not at all. Lengths are checked before anything is allocated. The log protects the bytes
 * with its own checksum; the checks here detect records that another program appended.
 */
final class StoreRecord {
  /** The largest record that a log takes: 64 MiB. */
  static final int MAX_BYTES = 64 << 20;

  private static final byte BATCH = 5;

  private static final int LENGTH_BYTES = Integer.BYTES;
  private static final int BATCH_HEADER_BYTES = 1 + Integer.BYTES;
  private static final int MIN_CHANGE_BYTES = 1 + LENGTH_BYTES + 1;

  private StoreRecord() {}

  /** Encodes a batch as a record that can be appended. */
  static ByteBuffer encode(Batch batch) {
    return encode(cells(batch));
  }

  static byte[][] cells(Batch batch) {
    List<Change> changes = batch.changes();
    byte[][] cells = new byte[changes.size()][];
    for (int i = 0; i < cells.length; i++) {
      cells[i] = Cells.of(changes.get(i));
    }
    return cells;
  }

  /** A single cell is its own record, and is not copied. */
  static ByteBuffer encode(byte[][] cells) {
    if (cells.length == 1) {
      return ByteBuffer.wrap(cells[0]).order(ByteOrder.LITTLE_ENDIAN);
    }
    int bytes = BATCH_HEADER_BYTES;
    for (byte[] cell : cells) {
      bytes += cell.length;
    }
    ByteBuffer out = ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    out.put(BATCH).putInt(cells.length);
    for (byte[] cell : cells) {
      out.put(cell);
    }
    return out.flip();
  }

  /** Throws if the changes are not a valid batch. */
  static int encodedBytes(List<Change> changes) {
    if (changes.isEmpty()) {
      throw new IllegalArgumentException("changes=0, a batch must contain at least one change");
    }
    long bytes = changes.size() > 1 ? BATCH_HEADER_BYTES : 0;
    for (int i = 0; i < changes.size(); i++) {
      bytes += encodedBytes(changes.get(i));
    }
    if (bytes > MAX_BYTES) {
      throw new IllegalArgumentException("recordBytes=" + bytes + " exceeds " + MAX_BYTES);
    }
    return (int) bytes;
  }

  private static int encodedBytes(Change change) {
    boolean versioned = change.version() != Change.UNVERSIONED;
    int value = change instanceof Change.Put put ? put.value().sizeBytes() : 0;
    return Cells.headBytes(change instanceof Change.Put, versioned)
        + change.key().sizeBytes()
        + value;
  }

  static Batch decode(long lsn, ByteBuffer record) throws CorruptRecordException {
    return new Batch(Arrays.stream(cells(lsn, record)).map(Cells::change).toList());
  }

  /** Like {@link #decode}, but returns the changes as cells. */
  static byte[][] cells(long lsn, ByteBuffer record) throws CorruptRecordException {
    ByteBuffer in = record.slice().order(ByteOrder.LITTLE_ENDIAN);
    requireRemaining(1, lsn, in);
    byte[][] changes = in.get(0) == BATCH ? changes(lsn, in) : new byte[][] {change(lsn, in)};
    if (in.hasRemaining()) {
      throw corrupt(lsn, in, "bytes=" + in.remaining() + " remain after the last change");
    }
    return changes;
  }

  private static byte[][] changes(long lsn, ByteBuffer in) throws CorruptRecordException {
    requireRemaining(BATCH_HEADER_BYTES, lsn, in);
    int count = in.position(1).getInt();
    if (count < 2 || count > in.remaining() / MIN_CHANGE_BYTES) {
      throw corrupt(lsn, in, "count=" + count);
    }
    byte[][] changes = new byte[count][];
    for (int i = 0; i < count; i++) {
      changes[i] = change(lsn, in);
    }
    return changes;
  }

  private static byte[] change(long lsn, ByteBuffer in) throws CorruptRecordException {
    requireRemaining(1, lsn, in);
    byte type = in.get();
    return switch (type) {
      case Cells.PUT -> put(Change.UNVERSIONED, lsn, in);
      case Cells.DELETE -> delete(Change.UNVERSIONED, lsn, in);
      case Cells.PUT_IF_NEWER -> put(version(lsn, in), lsn, in);
      case Cells.DELETE_IF_NEWER -> delete(version(lsn, in), lsn, in);
      default -> throw corrupt(lsn, in, "type=" + type);
    };
  }

  private static byte[] put(long version, long lsn, ByteBuffer in) throws CorruptRecordException {
    int keyBytes = keyBytes(lsn, in);
    requireRemaining(LENGTH_BYTES, lsn, in);
    int valueBytes = in.getInt();
    if (valueBytes < 0 || valueBytes > KeyValue.MAX_VALUE_BYTES) {
      throw corrupt(lsn, in, "valueBytes=" + valueBytes);
    }
    requireRemaining(keyBytes + valueBytes, lsn, in);
    return Cells.take(in, keyBytes, valueBytes, version);
  }

  private static byte[] delete(long version, long lsn, ByteBuffer in)
      throws CorruptRecordException {
    int keyBytes = keyBytes(lsn, in);
    requireRemaining(keyBytes, lsn, in);
    return Cells.take(in, keyBytes, Cells.NO_VALUE, version);
  }

  private static long version(long lsn, ByteBuffer in) throws CorruptRecordException {
    requireRemaining(Long.BYTES, lsn, in);
    long version = in.getLong();
    if (version <= Change.UNVERSIONED) {
      throw corrupt(lsn, in, "version=" + version);
    }
    return version;
  }

  private static int keyBytes(long lsn, ByteBuffer in) throws CorruptRecordException {
    requireRemaining(LENGTH_BYTES, lsn, in);
    int keyBytes = in.getInt();
    if (keyBytes <= 0 || keyBytes > KeyValue.MAX_KEY_BYTES) {
      throw corrupt(lsn, in, "keyBytes=" + keyBytes);
    }
    return keyBytes;
  }

  private static void requireRemaining(int bytes, long lsn, ByteBuffer in)
      throws CorruptRecordException {
    if (in.remaining() < bytes) {
      throw corrupt(lsn, in, "bytes=" + in.remaining() + " remain, but needed=" + bytes);
    }
  }

  private static CorruptRecordException corrupt(long lsn, ByteBuffer in, String reason) {
    return new CorruptRecordException(
        lsn, in.position(), "invalid key-value store record: " + reason);
  }
}
