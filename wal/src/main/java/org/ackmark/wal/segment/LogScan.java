package org.ackmark.wal.segment;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.ackmark.wal.CorruptLogException;
import org.ackmark.wal.format.EntryType;
import org.ackmark.wal.format.SegmentHeader;
import org.ackmark.wal.format.SegmentName;
import org.ackmark.wal.io.Disk;

/**
 * Scans a log's segments during recovery to find the valid records. The scan starts at the
 * low-water mark (the first LSN that the log keeps) and reads consecutive records up to the first
 * gap. It then searches the remaining bytes for valid entries. Each entry stores the log's durable
 * LSN at the time of writing, and the scan uses the highest value found. If an entry shows that the
 * low-water mark was later raised beyond the gap, the missing records are no longer needed.
 *
 * <p>An unreadable record at or below the durable LSN means that the log is corrupt. An unreadable
 * record above that LSN is treated as an incomplete write (a torn tail). Not thread-safe; single
 * use.
 */
final class LogScan {
  private final Disk disk;
  private final ReadBuffers buffers = new ReadBuffers();
  private final List<Segment> all;
  private final TreeMap<Long, Long> keptByEpoch = new TreeMap<>();

  /** By segment number: the lowest LSN of a record; MAX_VALUE for a segment with marks only. */
  private final Map<Long, Long> lowestByNumber = new HashMap<>();

  private List<Segment> segments;
  private long lowWaterLsn = 1;
  private long durableLsn;

  private long expectedLsn; // 0 until the first record is seen
  private int endIndex; // segment and offset where the prefix ends
  private long endOffset = SegmentHeader.BYTES;
  private long tailOffset = SegmentHeader.BYTES; // end of the marks that follow the prefix
  private int sealedIndex = -1;
  private long strayBytes; // up to the last record after the prefix, in all segments

  private LogScan(Disk disk, List<Segment> segments, long knownDurableLsn) {
    this.disk = disk;
    this.all = segments;
    this.segments = segments;
    this.durableLsn = knownDurableLsn;
  }

  /**
   * The result of a scan.
   *
   * @param segments the segments that count, oldest first
   * @param lowWaterLsn the low-water mark, where the log starts
   * @param lastLsn the last LSN of the valid prefix
   * @param durableLsn how far the log was known to be durable, at most {@code lastLsn}
   * @param endSegment index of the segment where the prefix ends
   * @param strayBytes bytes of the records after the prefix, including anything between them
   */
  record Found(
      List<Segment> segments,
      long lowWaterLsn,
      long lastLsn,
      long durableLsn,
      int endSegment,
      long strayBytes) {}

  /** Throws {@link CorruptLogException} when a durable record is missing or damaged. */
  static Found read(Disk disk, List<Segment> segments, long knownDurableLsn) throws IOException {
    LogScan scan = new LogScan(disk, segments, knownDurableLsn);
    scan.readHeaders();
    scan.walkFrom(0, SegmentHeader.BYTES);
    scan.searchBeyond();
    scan.refuseMissingSegments();
    if (scan.lowWaterLsn > scan.expectedLsn || scan.beginsAboveLowWater()) {
      scan.restartAtLowWater();
    }
    scan.refuseDamage();
    return scan.found();
  }

  /** Notes where these segments hold a range of records; throws if one of them is damaged. */
  static void readEnd(Disk disk, List<Segment> segments, long fromLsn, long lastLsn)
      throws IOException {
    LogScan scan = new LogScan(disk, segments, lastLsn);
    scan.readHeaders();
    scan.expectedLsn = fromLsn;
    scan.walkFrom(0, SegmentHeader.BYTES);
    scan.refuseDamage();
  }

  private void readHeaders() {
    for (Segment segment : segments) {
      SegmentHeader header = segment.header();
      keptByEpoch.put(header.epoch(), header.keptLsn());
      lowWaterLsn = Math.max(lowWaterLsn, header.lowWaterLsn());
    }
    for (Segment segment : segments) { // a header is synced before its segment gets its name
      SegmentHeader header = segment.header();
      durableLsn = Math.max(durableLsn, Math.min(header.durableLsn(), boundOf(header.epoch())));
    }
  }

  /** The last LSN of {@code epoch} that all later epochs keep. */
  private long boundOf(long epoch) {
    long bound = Long.MAX_VALUE;
    for (Map.Entry<Long, Long> later : keptByEpoch.tailMap(epoch, false).entrySet()) {
      bound = Math.min(bound, later.getValue());
    }
    return bound;
  }

  private void walkFrom(int index, long offset) throws IOException {
    boolean unbroken = true;
    for (int i = index; i < segments.size() && unbroken; i++) {
      Segment segment = segments.get(i);
      try (EntryCursor cursor = open(segment)) {
        cursor.moveTo(i == index ? offset : SegmentHeader.BYTES);
        unbroken = walk(i, segment, cursor);
      }
    }
    if (expectedLsn == 0) {
      expectedLsn = lowWaterLsn;
    }
  }

  private EntryCursor open(Segment segment) throws IOException {
    return new EntryCursor(disk, segment.name(), segment.header(), buffers);
  }

  /** Returns false when a valid record is not the expected one and so ends the prefix. */
  private boolean walk(int index, Segment segment, EntryCursor cursor) throws IOException {
    long bound = boundOf(segment.header().epoch());
    while (cursor.next()) {
      if (cursor.lsn() > bound) {
        return true; // a suffix that was cut off: the log continues in a later segment
      }
      note(index, cursor);
      if (cursor.type() != EntryType.RECORD) {
        absorb(cursor);
        tailOffset = index == endIndex ? cursor.endOffset() : tailOffset;
        sealedIndex = cursor.type() == EntryType.SEAL ? index : sealedIndex;
      } else if (expectedLsn != 0 && cursor.lsn() != expectedLsn) {
        return false;
      } else {
        follow(segment, cursor);
        endIndex = index;
        endOffset = cursor.endOffset();
        tailOffset = endOffset;
      }
    }
    return true;
  }

  private void note(int index, EntryCursor cursor) {
    long lsn = cursor.type() == EntryType.RECORD ? cursor.lsn() : Long.MAX_VALUE;
    Segment segment = segments.get(index);
    if (segment.firstLsn() == 0 || lsn < segment.firstLsn()) { // which was noted before
      lowestByNumber.merge(segment.number(), lsn, Math::min);
    }
    if (cursor.type() != EntryType.SEAL) {
      segment.use();
    }
  }

  private void follow(Segment segment, EntryCursor cursor) {
    segment.placed(cursor.lsn(), cursor.offset());
    expectedLsn = cursor.lsn() + 1;
    durableLsn = Math.max(durableLsn, cursor.durableLsn());
  }

  private void absorb(EntryCursor mark) {
    durableLsn = Math.max(durableLsn, mark.durableLsn());
    if (mark.type() == EntryType.LOW_WATER) {
      lowWaterLsn = Math.max(lowWaterLsn, mark.lsn());
    }
  }

  private void searchBeyond() throws IOException {
    if (sealedIndex == segments.size() - 1 && durableLsn == expectedLsn - 1) {
      return; // the log writes nothing after a seal
    }
    for (int i = endIndex; i < segments.size(); i++) {
      searchFrom(i, i == endIndex ? tailOffset : SegmentHeader.BYTES);
    }
  }

  private void searchFrom(int index, long offset) throws IOException {
    Segment segment = segments.get(index);
    long bound = boundOf(segment.header().epoch());
    long recordsEnd = offset;
    try (EntryCursor cursor = open(segment)) {
      cursor.moveTo(offset);
      while (cursor.search()) {
        if (cursor.lsn() <= bound) {
          note(index, cursor);
          recordsEnd = found(cursor) ? cursor.endOffset() : recordsEnd;
        }
      }
    }
    strayBytes += recordsEnd - offset;
  }

  /** Notes an entry after the prefix; returns whether it is a record. */
  private boolean found(EntryCursor cursor) {
    if (cursor.type() == EntryType.RECORD) {
      durableLsn = Math.max(durableLsn, cursor.durableLsn());
      return true;
    }
    absorb(cursor);
    return false;
  }

  /** Starts again at the low-water mark, because records below it may be missing or damaged. */
  private void restartAtLowWater() throws IOException {
    int beginning = Math.max(0, beginning() - 1);
    segments.forEach(Segment::forgetRecords);
    strayBytes = 0;
    sealedIndex = -1;
    expectedLsn = lowWaterLsn;
    for (int i = segments.size() - 1; i >= 0; i--) {
      long at = find(i, lowWaterLsn);
      if (at != 0) {
        endIndex = i;
        endOffset = at;
        tailOffset = at;
        walkFrom(i, at);
        dropBefore(i);
        searchBeyond();
        return;
      }
    }
    endIndex = beginning;
    endOffset = SegmentHeader.BYTES;
    tailOffset = endOffset;
    refuseDamage();
    endIndex = segments.size() - 1; // all records are below the mark
    dropBefore(endIndex);
    searchBeyond();
  }

  private long find(int index, long lsn) throws IOException {
    Segment segment = segments.get(index);
    long bound = boundOf(segment.header().epoch());
    try (EntryCursor cursor = open(segment)) {
      while (cursor.search()) {
        if (cursor.type() == EntryType.RECORD && cursor.lsn() == lsn && lsn <= bound) {
          return cursor.offset();
        }
      }
    }
    return 0;
  }

  private void dropBefore(int index) {
    segments = segments.subList(index, segments.size());
    endIndex -= index;
  }

  private boolean beginsAboveLowWater() {
    int beginning = beginning();
    return beginning < segments.size() && segments.get(beginning).firstLsn() > lowWaterLsn;
  }

  private int beginning() {
    int index = 0;
    while (index < segments.size() && segments.get(index).firstLsn() == 0) {
      index++;
    }
    return index;
  }

  private void refuseDamage() throws CorruptLogException {
    if (expectedLsn <= durableLsn) {
      throw new CorruptLogException(
          segments.get(endIndex).name(),
          endOffset,
          expectedLsn,
          "the record is missing or corrupt, although the log was durable up to lsn=" + durableLsn);
    }
  }

  /**
   * Refuses a log that lacks a segment it needs. Each segment got its name before the next one was
   * made. It is retired only when a later segment starts at or below the low-water mark, or when a
   * new epoch begins in which the next segment does not count.
   */
  private void refuseMissingSegments() throws CorruptLogException {
    Set<Long> numbers = all.stream().map(Segment::number).collect(Collectors.toSet());
    for (Segment segment : all) {
      long previous = segment.header().previousNumber();
      if (previous != 0 && !numbers.contains(previous) && followsOnWhatCounts(segment)) {
        throw new CorruptLogException(
            SegmentName.segment(previous),
            0,
            beginsAboveLowWater() ? lowWaterLsn : expectedLsn,
            "the segment is missing, though "
                + segment.name()
                + " refers to it as the previous segment");
      }
    }
  }

  private boolean followsOnWhatCounts(Segment segment) {
    Long lowest = lowestByNumber.get(segment.number());
    if (lowest == null) {
      return segment == all.getLast() && segment.header().epoch() == keptByEpoch.lastKey();
    }
    return lowest == Long.MAX_VALUE
        ? expectedLsn >= lowWaterLsn && expectedLsn <= durableLsn
        : lowest > lowWaterLsn && !mayBeginTorn();
  }

  /**
   * Whether the record at the low-water mark may be incomplete. Then the segment that begins with
   * it is the first one left, and appears to follow a segment that was retired.
   */
  private boolean mayBeginTorn() {
    return lowWaterLsn > 1 && lowWaterLsn > durableLsn;
  }

  private Found found() {
    segments.forEach(s -> s.cutAfter(Math.min(boundOf(s.header().epoch()), expectedLsn - 1)));
    return new Found(
        segments,
        lowWaterLsn,
        expectedLsn - 1,
        Math.min(durableLsn, expectedLsn - 1),
        endIndex,
        strayBytes);
  }
}
