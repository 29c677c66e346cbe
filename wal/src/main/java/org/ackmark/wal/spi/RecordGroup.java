package org.ackmark.wal.spi;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Holds copies of the records of one group commit in a reusable, contiguous off-heap buffer. Not
 * thread-safe.
 */
public final class RecordGroup {
  private static final int INITIAL_BYTES = 1 << 16;
  private static final int INITIAL_RECORDS = 64;

  private ByteBuffer bytes = ByteBuffer.allocateDirect(INITIAL_BYTES);
  private int[] offsets = new int[INITIAL_RECORDS + 1]; // of each record, and of the end
  private int size;

  RecordGroup() {}

  void add(ByteBuffer record) {
    int start = byteCount();
    int end = Math.addExact(start, record.remaining());
    if (end > bytes.capacity()) {
      bytes = ByteBuffer.allocateDirect(Math.max(end, 2 * start)).put(0, bytes, 0, start);
    }
    if (size + 1 == offsets.length) {
      offsets = Arrays.copyOf(offsets, 2 * offsets.length);
    }
    bytes.put(start, record, record.position(), record.remaining());
    offsets[++size] = end;
  }

  int byteCount() {
    return offsets[size];
  }

  void clear() {
    size = 0;
    bytes.clear();
  }

  public int size() {
    return size;
  }

  /** Returns a direct buffer whose remaining bytes are a record, until the next call. */
  public ByteBuffer record(int index) {
    return bytes.limit(offsets[index + 1]).position(offsets[index]);
  }
}
