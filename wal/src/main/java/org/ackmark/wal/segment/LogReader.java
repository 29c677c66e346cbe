package org.ackmark.wal.segment;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.wal.CorruptLogException;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.format.EntryType;
import org.ackmark.wal.io.Disk;

/**
 * Reads a range of log records by LSN. The segments must not be recycled during the read. A read
 * that continues where the previous read ended needs no search. Not thread-safe.
 */
public final class LogReader {
  private final Disk disk;
  private final List<Segment> segments;
  private final ReadBuffers buffers;

  private long nextLsn;

  // where the last record that was visited ends
  private Segment resumeSegment;
  private long resumeOffset;
  private long resumeLsn; // of the record after it

  public LogReader(Disk disk, List<Segment> segments) {
    this(disk, segments, new ReadBuffers());
  }

  private LogReader(Disk disk, List<Segment> segments, ReadBuffers buffers) {
    this.disk = disk;
    this.segments = segments;
    this.buffers = buffers;
  }

  /**
   * Returns a new reader of {@code others} that shares this reader's pool of memory. Any thread may
   * call it. A reader borrows memory only while it replays.
   */
  public LogReader sibling(List<Segment> others) {
    return new LogReader(disk, others, buffers);
  }

  /** Returns the last LSN visited, or {@code fromLsn - 1}; throws on a corrupt record. */
  public long replay(long fromLsn, long toLsn, RecordVisitor visitor) throws IOException {
    nextLsn = fromLsn;
    List<Segment> present = new ArrayList<>(segments); // older ones may be retired meanwhile
    int index = Math.max(0, Segment.indexOf(fromLsn, present));
    String last = "";
    long offset = 0;
    for (; index < present.size() && nextLsn <= toLsn; index++) {
      Segment segment = present.get(index);
      if (segment.firstLsn() != 0) {
        last = segment.name();
        offset = replay(segment, toLsn, visitor);
      }
    }
    if (nextLsn <= toLsn) {
      throw new CorruptLogException(last, offset, nextLsn, "the record can't be read back");
    }
    return nextLsn - 1;
  }

  private long replay(Segment segment, long toLsn, RecordVisitor visitor) throws IOException {
    try (EntryCursor cursor = new EntryCursor(disk, segment.name(), segment.header(), buffers)) {
      boolean resumes = segment == resumeSegment && nextLsn == resumeLsn;
      cursor.moveTo(resumes ? resumeOffset : segment.offsetBefore(nextLsn));
      while (nextLsn <= toLsn && cursor.next()) {
        if (cursor.type() != EntryType.RECORD || cursor.lsn() < nextLsn) {
          continue;
        }
        if (cursor.lsn() > nextLsn || nextLsn > segment.boundLsn()) {
          break;
        }
        visitor.visit(nextLsn, cursor.payload());
        nextLsn++;
        resumeSegment = segment;
        resumeOffset = cursor.endOffset();
        resumeLsn = nextLsn;
      }
      return cursor.endOffset();
    }
  }
}
