package org.ackmark.wal.segment;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;
import org.ackmark.wal.format.EntryHeader;
import org.ackmark.wal.format.EntryType;
import org.ackmark.wal.format.Place;
import org.ackmark.wal.format.SegmentHeader;
import org.ackmark.wal.io.Disk;

/**
 * Prevents nearly empty log segments from accumulating. A log starts a new segment whenever it is
 * opened or truncated, so each restart could leave behind a segment with only one or two records.
 * This class copies the records of such segments from the end of the log into the new segment. The
 * old segments can then be removed.
 */
final class TailCopy {
  private final Disk disk;
  private final ReadBuffers buffers = new ReadBuffers();
  private final List<Segment> segments; // oldest first
  private final long lowWaterLsn;
  private final long lastLsn;
  private long firstLsn;
  private long bytes;
  private List<Segment> staying;

  /** Chooses as many of the last records as fit into {@code maxBytes}, from whole segments only. */
  TailCopy(Disk disk, List<Segment> segments, long lowWaterLsn, long lastLsn, long maxBytes)
      throws IOException {
    this.disk = disk;
    this.segments = segments;
    this.lowWaterLsn = lowWaterLsn;
    this.lastLsn = lastLsn;
    this.firstLsn = lastLsn + 1;
    int oldest = Math.max(0, Segment.indexOf(lowWaterLsn, segments)); // older ones are not needed
    int end = segments.size();
    while (end > oldest && add(segments.get(end - 1), maxBytes)) {
      end--;
    }
    this.staying = segments.subList(oldest, end);
  }

  private boolean add(Segment segment, long maxBytes) throws IOException {
    long from = Math.max(segment.firstLsn(), lowWaterLsn);
    if (segment.firstLsn() != 0 && from < firstLsn) {
      long left = holdsOnlyCopies(segment) ? Long.MAX_VALUE : maxBytes - bytes;
      long more = recordBytes(segment, from, left);
      if (more > left) {
        return false;
      }
      bytes += more;
      firstLsn = from;
    }
    return true;
  }

  /**
   * Whether a segment holds only the copies that an opening wrote to it. That opening may have
   * failed to make the segment's name durable, and no later sync would. So the records are copied
   * again, even if they are more than an opening with smaller segments would copy.
   */
  private boolean holdsOnlyCopies(Segment segment) {
    return lastLsn <= segment.header().durableLsn();
  }

  /** Adds up the bytes of the records from {@code fromLsn} on; stops above {@code enoughBytes}. */
  private long recordBytes(Segment segment, long fromLsn, long enoughBytes) throws IOException {
    long sum = 0;
    try (EntryCursor cursor = new EntryCursor(disk, segment.name(), segment.header(), buffers)) {
      cursor.moveTo(segment.offsetBefore(fromLsn));
      while (sum <= enoughBytes && cursor.next()) {
        boolean counts =
            cursor.type() == EntryType.RECORD && cursor.lsn() >= fromLsn && cursor.lsn() < firstLsn;
        sum += counts ? EntryHeader.entryBytes(cursor.payloadBytes()) : 0;
      }
    }
    return sum;
  }

  /** The segments that are still needed when the new one has its name. */
  List<Segment> staying() {
    return staying;
  }

  long keptLsn() {
    return firstLsn - 1;
  }

  long bytes() {
    return bytes;
  }

  long lastLsn() {
    return lastLsn;
  }

  /**
   * Returns the first bytes of {@code segment}: its header and the copied records. Syncs the
   * directory first, because the file may have been a spare. If it became a spare again after a
   * crash, the next recovery would use it for the same number and epoch. That recovery may find
   * fewer records, and the old records that it does not overwrite would count.
   */
  MemorySegment headOf(Segment segment, Arena arena) throws IOException {
    MemorySegment head = arena.allocate(SegmentHeader.BYTES + bytes, SegmentHeader.BYTES);
    head.copyFrom(segment.header().encode(arena));
    segment.beginsWith(head.byteSize());
    if (firstLsn <= lastLsn) {
      disk.sync();
      new LogReader(disk, segments).replay(firstLsn, lastLsn, new Copying(segment, head)::add);
    }
    return head;
  }

  private static final class Copying {
    private final Segment segment;
    private final MemorySegment head;
    private final Place place;
    private final CRC32C crc = new CRC32C();
    private long offset = SegmentHeader.BYTES;

    Copying(Segment segment, MemorySegment head) {
      this.segment = segment;
      this.head = head;
      this.place = new Place(segment.header());
    }

    void add(long lsn, ByteBuffer payload) {
      int length = payload.remaining();
      head.asSlice(offset + EntryHeader.BYTES, length).copyFrom(MemorySegment.ofBuffer(payload));
      crc.reset();
      crc.update(payload);
      EntryHeader.begin(head, offset, EntryType.RECORD, lsn, length, (int) crc.getValue());
      // The entry claims as durable only the LSNs before its own, because a later epoch may cut
      // off the next record.
      place.seal(head, offset, lsn - 1, offset);
      segment.placed(lsn, offset);
      offset += EntryHeader.entryBytes(length);
    }
  }
}
