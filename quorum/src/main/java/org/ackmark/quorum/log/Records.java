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
  static Records noneAfter(long lastLsn) {
    return new Records(lastLsn + 1, List.of());
  }

  /** LSN of the last record; one below {@code firstLsn} when there is none. */
  long lastLsn() {
    return firstLsn + payloads.size() - 1;
  }

  long bytes() {
    long bytes = 0;
    for (ByteBuffer payload : payloads) {
      bytes += payload.remaining();
    }
    return bytes;
  }
}
