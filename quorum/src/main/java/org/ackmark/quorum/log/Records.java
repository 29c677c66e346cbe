package org.ackmark.quorum.log;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * A batch of consecutive log records for replication. Several threads may send the same instance,
 * so the bytes and the buffers' positions must not be changed.
 *
 * @param firstLsn LSN of the first record; for an empty batch, the LSN of the next record in the
 *     log
 */
record Records(long firstLsn, List<ByteBuffer> payloads) {
  /** What a record takes on the heap beside its bytes: a buffer, an array's header and a slot. */
  static final int OVERHEAD_BYTES = 100;

  /** A record's share of a message or a window, which tiny records must not fill without bound. */
  static int weightOf(ByteBuffer record) {
    return Math.max(record.remaining(), OVERHEAD_BYTES);
  }

  static Records noneAfter(long lastLsn) {
    return new Records(lastLsn + 1, List.of());
  }

  /** LSN of the last record; one below {@code firstLsn} when there is none. */
  long lastLsn() {
    return firstLsn + payloads.size() - 1;
  }

  Records first(int count) {
    return new Records(firstLsn, payloads.subList(0, count));
  }

  /** The records after the first {@code count}. */
  Records after(int count) {
    return new Records(firstLsn + count, payloads.subList(count, payloads.size()));
  }

  long weight() {
    long bytes = 0;
    for (ByteBuffer payload : payloads) {
      bytes += weightOf(payload);
    }
    return bytes;
  }

  long heapBytes() {
    return payloads.stream().mapToLong(payload -> payload.remaining() + OVERHEAD_BYTES).sum();
  }
}
