package org.ackmark.wal.segment;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import org.ackmark.wal.CorruptLogException;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.format.BadHeaderException;
import org.ackmark.wal.format.EntryHeader;
import org.ackmark.wal.format.EntryType;
import org.ackmark.wal.format.SegmentHeader;
import org.ackmark.wal.format.SegmentName;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;

/**
 * Recovers a log when it is opened. Recovery rejects a corrupt log. Otherwise it keeps the valid
 * prefix of records and starts a new segment with a higher epoch (generation) number. This class
 * also truncates the tail of an open log. The order of the steps is essential; the package
 * documentation explains why a crash at any step loses no valid record.
 */
public final class Recovery {
  private static final int COPY_BYTES = 1 << 20;

  /** Can be written in a few milliseconds. A file that holds more records is kept. */
  private static final long MAX_NEGLIGIBLE_BYTES = 1 << 20;

  private final Disk disk;
  private final ReadBuffers buffers = new ReadBuffers();
  private final SegmentFiles files;
  private final WalOptions options;
  private final int runAlignmentBytes;

  private Recovery(Disk disk, WalOptions options, SegmentFiles files) {
    this.disk = disk;
    this.options = options;
    this.files = files;
    this.runAlignmentBytes = runAlignmentBytes(disk, options);
  }

  private static int runAlignmentBytes(Disk disk, WalOptions options) {
    return options.variant().fileMethod().direct()
        ? disk.blockBytes()
        : EntryHeader.ALIGNMENT_BYTES;
  }

  /**
   * A log that is ready for writing.
   *
   * @param segments oldest first; the last one belongs to the new epoch and receives new records
   * @param lowWaterLsn the low-water mark, where the log starts
   * @param lastLsn the last LSN of the log; all of it is durable
   * @param cut what was truncated
   */
  public record Recovered(List<Segment> segments, long lowWaterLsn, long lastLsn, Cut cut) {}

  /**
   * A suffix that was truncated.
   *
   * @param afterLsn the last LSN that was kept
   * @param bytes in each segment from that record's end, or from the segment's head, to the end of
   *     the last record found
   */
  public record Cut(long afterLsn, long bytes) {
    static Cut nothing(long afterLsn) {
      return new Cut(afterLsn, 0);
    }
  }

  public record Opened(SegmentWriter writer, Recovered recovered) {}

  /**
   * Opens the log of a directory that the caller has locked, or creates one. Blocks on disk I/O.
   *
   * @throws CorruptLogException when durable data is corrupt or missing; then nothing was changed
   */
  public static Opened open(Disk disk, WalOptions options) throws IOException {
    SegmentFiles files = new SegmentFiles(disk, options, runAlignmentBytes(disk, options));
    Recovery recovery = new Recovery(disk, options, files);
    Recovered recovered = recovery.recover();
    files.spareMaker.makeAll();
    return recovery.opened(recovered);
  }

  /**
   * Like {@link #open}, but reads only the end of the log. The caller knows that the log was closed
   * with these LSNs, and that its files are unchanged since. The writer lacks the earlier segments,
   * so it serves only to append.
   */
  public static Opened resume(Disk disk, WalOptions options, long firstLsn, long lastLsn)
      throws IOException {
    SegmentFiles files = new SegmentFiles(disk, options, runAlignmentBytes(disk, options));
    Recovery recovery = new Recovery(disk, options, files);
    return recovery.opened(recovery.resume(firstLsn, lastLsn));
  }

  private Recovered resume(long firstLsn, long lastLsn) throws IOException {
    List<String> names = disk.list();
    List<Long> numbers = StoredLog.segmentNumbers(disk);
    List<Segment> end =
        readHeaders(
            numbers.stream()
                .skip(Math.max(0, numbers.size() - 3))
                .map(SegmentName::segment)
                .toList());
    Segment seal = end.getLast();
    boolean small = end.size() > 1 && fileBytes(end.get(end.size() - 2)) <= negligibleBytes();
    if (fileBytes(seal) > SegmentHeader.BYTES + EntryHeader.BYTES || (small && end.size() == 2)) {
      return recover(); // there was no room for the second seal, or there is little to read
    }
    // A small segment that began an epoch is taken over, or each opening would leave one.
    boolean merges = small && end.get(0).header().epoch() != end.get(1).header().epoch();
    List<Segment> tail = merges ? end.subList(1, 3) : List.of(seal);
    LogScan.readEnd(disk, tail, 1 + (merges ? end.get(1).header().keptLsn() : lastLsn), lastLsn);
    files.adopt(names);
    files.lineage =
        Lineage.read(disk, seal).continuedAfter(lastLsn, firstLsn, BackupPoint.lsns(names));
    return newEpoch(tail, names, takeover(tail, firstLsn, lastLsn), firstLsn, Cut.nothing(lastLsn));
  }

  private long fileBytes(Segment segment) throws IOException {
    try (LogFile file = disk.open(segment.name(), FileMethod.FDATASYNC)) {
      return file.sizeBytes();
    }
  }

  private Recovered recover() throws IOException {
    List<String> names = disk.list();
    List<Segment> segments = readHeaders(names);
    if (segments.isEmpty()) {
      return create(names);
    }
    LogScan.Found found = LogScan.read(disk, segments, options.knownDurableLsn());
    List<Segment> prefix = found.segments().subList(0, found.endSegment() + 1);
    TailCopy takeover = takeover(prefix, found.lowWaterLsn(), found.lastLsn());
    rewriteAbove(takeover.staying(), found.durableLsn(), takeover.keptLsn());
    files.adopt(names);
    files.lineage =
        Lineage.read(disk, segments.getLast())
            .continuedAfter(found.lastLsn(), found.lowWaterLsn(), BackupPoint.lsns(names));
    return newEpoch(
        segments,
        names,
        takeover,
        found.lowWaterLsn(),
        new Cut(found.lastLsn(), found.strayBytes()));
  }

  private TailCopy takeover(List<Segment> prefix, long lowWaterLsn, long lastLsn)
      throws IOException {
    return new TailCopy(disk, prefix, lowWaterLsn, lastLsn, negligibleBytes());
  }

  /** The maximum number of bytes that an opening may copy, or leave unused in a full segment. */
  private long negligibleBytes() {
    return Math.min(MAX_NEGLIGIBLE_BYTES, files.roomBytes() / 4);
  }

  private Recovered create(List<String> names) throws IOException {
    if (options.knownDurableLsn() > 0) {
      throw new CorruptLogException(
          disk.toString(),
          0,
          options.knownDurableLsn(),
          "the directory holds no log, although knownDurableLsn indicates that it held durable"
              + " records");
    }
    files.adopt(names);
    files.lineage = Lineage.UNKNOWN.continuedAfter(0, 1);
    SegmentHeader header = new SegmentHeader(UUID.randomUUID(), 1, 0, 1, 0, 1, runAlignmentBytes);
    List<Segment> segments = List.of(files.make(header, 0));
    return new Recovered(segments, 1, 0, Cut.nothing(0));
  }

  private List<Segment> readHeaders(List<String> names) throws IOException {
    List<Segment> segments = new ArrayList<>();
    for (String name : names) {
      OptionalLong number = SegmentName.segmentNumber(name);
      if (number.isPresent()) {
        segments.add(new Segment(readHeader(name, number.getAsLong())));
      }
    }
    segments.sort(Comparator.comparingLong(Segment::number));
    for (Segment segment : segments) {
      requireSameLog(segments.getFirst().header(), segment);
    }
    return segments;
  }

  private SegmentHeader readHeader(String name, long number) throws IOException {
    try {
      SegmentHeader header = readHeader(disk, name);
      if (header.number() != number) {
        throw new CorruptLogException(
            name,
            0,
            0,
            "the file was renamed: its name does not match the segment number="
                + header.number()
                + " in its header");
      }
      return header;
    } catch (BadHeaderException e) {
      throw new CorruptLogException(name, 0, 0, e.getMessage());
    }
  }

  public static SegmentHeader readHeader(Disk disk, String name)
      throws IOException, BadHeaderException {
    try (Arena arena = Arena.ofConfined();
        LogFile file = disk.open(name, FileMethod.FDATASYNC)) {
      MemorySegment block = arena.allocate(SegmentHeader.BYTES, Long.BYTES);
      return SegmentHeader.decode(block, file.read(block, 0, SegmentHeader.BYTES, 0));
    }
  }

  private static void requireSameLog(SegmentHeader first, Segment segment)
      throws CorruptLogException {
    if (!segment.header().logId().equals(first.logId())) {
      throw new CorruptLogException(
          segment.name(),
          0,
          0,
          "the segment belongs to another log: id=%s, expected id=%s"
              .formatted(segment.header().logId(), first.logId()));
    }
  }

  private static long highestNumber(List<String> names) {
    long highest = 0;
    for (String name : names) {
      highest = Math.max(highest, SegmentName.segmentNumber(name).orElse(0));
      highest = Math.max(highest, SegmentName.spareNumber(name).orElse(0));
    }
    return highest;
  }

  // After a write-back error the page cache can hold bytes that the device never received, and a
  // second sync still succeeds. So records that are not known to be durable are written again
  // before the log serves them.
  private void rewriteAbove(List<Segment> segments, long durableLsn, long lastLsn)
      throws IOException {
    for (Segment segment : segments) {
      if (segment.firstLsn() != 0) {
        rewriteAbove(segment, durableLsn, lastLsn);
      }
    }
  }

  // Includes the marks before those records: a lost mark would hide the records that follow it.
  private void rewriteAbove(Segment segment, long durableLsn, long lastLsn) throws IOException {
    long from = SegmentHeader.BYTES;
    long to = 0;
    try (EntryCursor cursor = new EntryCursor(disk, segment.name(), segment.header(), buffers)) {
      cursor.moveTo(segment.offsetBefore(Math.max(segment.firstLsn(), durableLsn)));
      while (cursor.next() && cursor.lsn() <= lastLsn) {
        boolean isRecord = cursor.type() == EntryType.RECORD;
        if (isRecord && cursor.lsn() <= durableLsn) {
          from = 0; // the next entry; the padding before it shares a block with this record
        } else {
          from = from == 0 ? cursor.offset() : from;
          to = isRecord ? cursor.endOffset() : to;
        }
      }
    }
    if (to != 0) {
      rewrite(segment.name(), from, to);
    }
  }

  private void rewrite(String name, long from, long to) throws IOException {
    try (Arena arena = Arena.ofConfined();
        LogFile file = disk.open(name, FileMethod.FDATASYNC)) {
      MemorySegment copy = arena.allocate(Math.min(COPY_BYTES, to - from), SegmentHeader.BYTES);
      for (long at = from; at < to; at += COPY_BYTES) {
        long bytes = file.read(copy, 0, Math.min(COPY_BYTES, to - at), at);
        file.write(copy, 0, bytes, at);
      }
      file.sync();
    }
  }

  /** As soon as the new segment has its name, the log is what {@code takeover} describes. */
  private Recovered newEpoch(
      List<Segment> all, List<String> names, TailCopy takeover, long lowWaterLsn, Cut cut)
      throws IOException {
    List<Segment> staying = takeover.staying();
    // Only after resume do records count that lie before all these segments.
    long unread = takeover.keptLsn() < lowWaterLsn ? 0 : all.getFirst().header().previousNumber();
    SegmentHeader header =
        new SegmentHeader(
            all.getFirst().header().logId(),
            highestNumber(names) + 1,
            staying.isEmpty() ? unread : staying.getLast().number(),
            1 + all.stream().mapToLong(s -> s.header().epoch()).max().orElse(0),
            takeover.keptLsn(),
            lowWaterLsn,
            runAlignmentBytes,
            takeover.lastLsn());
    List<Segment> old = new ArrayList<>(all);
    old.removeAll(staying);
    if (lastIsUnused(all)) {
      files.retire(old.removeLast()); // first, so that the new segment reuses its file
    }
    Segment head = files.make(header, takeover::headOf, takeover.bytes());
    freeUnused(staying, takeover.keptLsn());
    for (Segment segment : old) {
      files.retire(segment);
    }
    List<Segment> segments = new ArrayList<>(staying);
    segments.add(head);
    return new Recovered(segments, lowWaterLsn, takeover.lastLsn(), cut);
  }

  /** Whether the last segment was never used, so that it says nothing that the one before lacks. */
  private static boolean lastIsUnused(List<Segment> segments) {
    int last = segments.size() - 1;
    return last > 0
        && !segments.get(last).isUsed()
        && segments.get(last).header().epoch() == segments.get(last - 1).header().epoch();
  }

  // The unused end holds only records that were truncated, and the new epoch hides them already.
  private void freeUnused(List<Segment> staying, long keptLsn) throws IOException {
    long lastLsn = keptLsn;
    for (Segment segment : staying.reversed()) {
      freeUnused(segment, lastLsn, segment == staying.getLast() ? 0 : negligibleBytes());
      lastLsn = segment.firstLsn() == 0 ? lastLsn : segment.firstLsn() - 1;
    }
  }

  private void freeUnused(Segment segment, long lastLsn, long minBytes) throws IOException {
    try (LogFile file = disk.open(segment.name(), FileMethod.FDATASYNC)) {
      if (file.sizeBytes() - segment.offsetBefore(lastLsn) <= minBytes) {
        return;
      }
      long end = segment.firstLsn() == 0 ? SegmentHeader.BYTES : endOf(lastLsn, segment);
      if (file.sizeBytes() - end > minBytes) {
        file.resize(end);
        file.sync();
      }
    }
  }

  /** Returns where that record ends; if it is not found, which means damage, the file's size. */
  private long endOf(long lsn, Segment segment) throws IOException {
    try (EntryCursor cursor = new EntryCursor(disk, segment.name(), segment.header(), buffers)) {
      cursor.moveTo(segment.offsetBefore(lsn));
      while (cursor.next()) {
        if (cursor.type() == EntryType.RECORD && cursor.lsn() == lsn) {
          return cursor.endOffset();
        }
      }
      return cursor.sizeBytes();
    }
  }

  /**
   * Truncates the records above {@code lsn} from a log whose writer is idle and whose records up to
   * {@code lsn} are synced. Closes the writer and returns a new one.
   */
  public static Opened cutAfter(
      Disk disk, WalOptions options, SegmentWriter writer, long lsn, long lowWaterLsn)
      throws IOException {
    writer.abandon();
    writer.files.lineage =
        writer.lineage.continuedAfter(lsn, lowWaterLsn, BackupPoint.lsns(disk.list()));
    Recovery recovery = new Recovery(disk, options, writer.files);
    return recovery.opened(recovery.cutAfter(writer.segments(), lsn, lowWaterLsn));
  }

  /**
   * Drops every record of a log whose writer is idle, to continue at {@code lsn}. This is a
   * truncation that keeps LSNs without their records, since they are below the low-water mark in
   * the same header. Closes the writer and returns a new one.
   */
  public static Opened skipTo(Disk disk, WalOptions options, SegmentWriter writer, long lsn)
      throws IOException {
    writer.abandon();
    writer.files.lineage = Lineage.UNKNOWN.continuedAfter(lsn - 1, lsn);
    Recovery recovery = new Recovery(disk, options, writer.files);
    Recovered recovered =
        recovery.newEpoch(
            writer.segments(),
            disk.list(),
            recovery.takeover(List.of(), lsn, lsn - 1),
            lsn,
            Cut.nothing(lsn - 1));
    return recovery.opened(recovered);
  }

  private Recovered cutAfter(List<Segment> segments, long lsn, long lowWaterLsn)
      throws IOException {
    List<Segment> prefix = segments.subList(0, Segment.indexOf(lsn, segments) + 1);
    TailCopy takeover = takeover(prefix, lowWaterLsn, lsn);
    Recovered recovered = newEpoch(segments, disk.list(), takeover, lowWaterLsn, Cut.nothing(lsn));
    prefix.forEach(s -> s.cutAfter(lsn)); // not before: a cut that fails must not hide records
    return recovered;
  }

  private Opened opened(Recovered recovered) throws IOException {
    return new Opened(
        new SegmentWriter(files, options.variant().fileMethod(), recovered), recovered);
  }
}
