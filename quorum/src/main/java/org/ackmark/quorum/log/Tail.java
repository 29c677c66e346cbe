package org.ackmark.quorum.log;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The leader's in-memory cache of recent log records, used to serve up-to-date followers. A record
 * is evicted when every replica has written it. If a replica lags and the cache exceeds its size
 * limit, the oldest records are evicted sooner. Such records must first have been written to the
 * leader's log, so that they can be read back for the lagging replica. Thread-safe.
 *
 * <p>Records are evicted as soon as possible to keep garbage collection pauses short: cached
 * records are in the young generation and are copied in each collection.
 */
final class Tail {
  private static final int INITIAL_SLOTS = 256;

  private final long maxBytes;
  private ByteBuffer[] slots = new ByteBuffer[INITIAL_SLOTS]; // by LSN
  private long[] endBytes = new long[INITIAL_SLOTS]; // heap bytes of all records up to this one
  private long firstLsn; // of the oldest record kept
  private volatile long nextLsn; // written under this
  private long droppedBytes; // of the records below firstLsn

  Tail(long lastLsn, long maxBytes) {
    this.firstLsn = lastLsn + 1;
    this.nextLsn = firstLsn;
    this.maxBytes = maxBytes;
  }

  /**
   * Adds the next record, which must not be changed any more.
   *
   * @param writtenLsn the last record that the leader's own log and a write quorum have written
   * @param copiedLsn the last record that every replica has written
   */
  synchronized void add(ByteBuffer record, long writtenLsn, long copiedLsn) {
    if (nextLsn - firstLsn == slots.length) {
      grow();
    }
    slots[slot(nextLsn)] = record;
    endBytes[slot(nextLsn)] = totalBytes() + record.remaining() + Records.OVERHEAD_BYTES;
    nextLsn++;
    while (firstLsn <= copiedLsn
        || totalBytes() - droppedBytes > maxBytes && firstLsn <= writtenLsn) {
      droppedBytes = endBytes[slot(firstLsn)];
      slots[slot(firstLsn++)] = null;
    }
  }

  private void grow() {
    ByteBuffer[] moreSlots = new ByteBuffer[2 * slots.length];
    long[] moreEnds = new long[2 * slots.length];
    for (long lsn = firstLsn; lsn < nextLsn; lsn++) {
      int to = (int) (lsn & (moreSlots.length - 1));
      moreSlots[to] = slots[slot(lsn)];
      moreEnds[to] = endBytes[slot(lsn)];
    }
    slots = moreSlots;
    endBytes = moreEnds;
  }

  private int slot(long lsn) {
    return (int) (lsn & (slots.length - 1));
  }

  /** What all records of this term have taken on the heap. */
  synchronized long totalBytes() {
    return endsAt(nextLsn - 1);
  }

  private long endsAt(long lsn) {
    return lsn < firstLsn ? droppedBytes : endBytes[slot(lsn)];
  }

  /** Whether the record is kept, or not appended yet. */
  synchronized boolean holds(long lsn) {
    return lsn >= firstLsn;
  }

  long lastLsn() {
    return nextLsn - 1;
  }

  synchronized long bytesAfter(long lsn) {
    return totalBytes() - endsAt(Math.min(lsn, nextLsn - 1));
  }

  /** As many records after {@code lsn} as fit, at least one; empty when some were dropped. */
  synchronized Optional<Records> after(long lsn, long capBytes) {
    if (lsn + 1 < firstLsn) {
      return Optional.empty();
    }
    List<ByteBuffer> payloads = new ArrayList<>();
    long bytes = 0;
    for (long next = lsn + 1; next < nextLsn; next++) {
      ByteBuffer record = slots[slot(next)];
      bytes += Records.weightOf(record);
      if (bytes > capBytes && !payloads.isEmpty()) {
        break;
      }
      payloads.add(record);
    }
    return Optional.of(new Records(lsn + 1, List.copyOf(payloads)));
  }
}
