package org.ackmark.wal.segment;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.ackmark.wal.format.SegmentHeader;
import org.ackmark.wal.format.SegmentName;

/**
 * A log segment with a sparse index of record offsets. The index holds the first record and one
 * record per {@link #NOTED_EVERY_BYTES}, so seeking to any LSN takes about the same time. Only the
 * log's writer modifies a segment; any thread may read it.
 */
public final class Segment {
  /** The maximum that a reader must skip; it reads as much at a time anyway. */
  static final long NOTED_EVERY_BYTES = 256 << 10;

  private final SegmentHeader header;
  private final ConcurrentSkipListMap<Long, Long> offsets = new ConcurrentSkipListMap<>(); // by LSN
  private long notedOffset; // used by the writer; of the last record in offsets
  private volatile long firstLsn; // 0: no record
  private volatile long boundLsn = Long.MAX_VALUE; // records above it were cut off
  private long headBytes = SegmentHeader.BYTES;
  private boolean used; // used by the writer

  Segment(SegmentHeader header) {
    this.header = header;
  }

  SegmentHeader header() {
    return header;
  }

  long number() {
    return header.number();
  }

  String name() {
    return SegmentName.segment(header.number());
  }

  /** LSN of the segment's first record that counts; 0 when it has none. */
  long firstLsn() {
    return firstLsn;
  }

  /** Where to start looking for a record of this segment: at the record or shortly before it. */
  long offsetBefore(long lsn) {
    Map.Entry<Long, Long> noted = offsets.floorEntry(lsn);
    return noted == null ? SegmentHeader.BYTES : noted.getValue();
  }

  long boundLsn() {
    return boundLsn;
  }

  void cutAfter(long lsn) {
    boundLsn = Math.min(boundLsn, lsn);
  }

  /** Notes that a record stands at {@code offset}, or will before any thread reads it. */
  void placed(long lsn, long offset) {
    if (firstLsn == 0 || offset - notedOffset >= NOTED_EVERY_BYTES) {
      offsets.put(lsn, offset);
      notedOffset = offset;
      firstLsn = firstLsn == 0 ? lsn : firstLsn; // last, because readers check it first
    }
  }

  void forgetRecords() {
    firstLsn = 0;
    offsets.clear();
  }

  /** Size of the header and the copies of older records, with which the segment was named. */
  long headBytes() {
    return headBytes;
  }

  void beginsWith(long bytes) {
    headBytes = bytes;
  }

  /** Whether it may hold more than a header and a seal, which the segment before it also has. */
  boolean isUsed() {
    return used;
  }

  void use() {
    used = true;
  }

  /** Index of the segment for {@code lsn}; -1 when all segments begin above it. */
  static int indexOf(long lsn, List<Segment> segments) {
    int last = -1;
    for (int i = 0; i < segments.size(); i++) {
      long first = segments.get(i).firstLsn();
      last = first != 0 && first <= lsn ? i : last;
    }
    return last;
  }
}
