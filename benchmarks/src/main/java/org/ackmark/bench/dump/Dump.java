package org.ackmark.bench.dump;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.ackmark.bench.input.UsageException;
import org.ackmark.wal.format.BadHeaderException;
import org.ackmark.wal.format.EntryHeader;
import org.ackmark.wal.format.Place;
import org.ackmark.wal.format.SegmentHeader;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.segment.EntryCursor;
import org.ackmark.wal.segment.Recovery;

/**
 * The parsed content of a write-ahead log segment file, as printed by {@code ackmark dump}.
 *
 * @param entries the valid entries in order, and the gaps between them
 * @param runEndOffset the offset at which the first contiguous sequence of valid entries ends;
 *     replay never reads beyond this offset
 * @param runEnd the reason why the sequence ends at that offset
 */
public record Dump(
    String name,
    long sizeBytes,
    @JsonUnwrapped SegmentHeader header,
    List<Entry> entries,
    long runEndOffset,
    String runEnd) {

  /**
   * A part of a segment: a valid entry, or a gap without one.
   *
   * @param offset offset in the file, in bytes
   * @param type {@code record}, {@code mark}, {@code seal}, {@code low_water}, or {@code gap}
   * @param lsn the record's LSN, or the low-water mark; absent for a gap
   * @param durableLsn the log's durable LSN when the entry was written; absent for a gap
   * @param bytes size of the payload, or of the gap
   * @param state {@code ok}, or why there is no valid entry
   */
  public record Entry(
      long offset, String type, Long lsn, Long durableLsn, Long epoch, long bytes, String state) {
    static final String GAP = "gap";

    static Entry gap(long offset, long bytes, String why) {
      return new Entry(offset, GAP, null, null, null, bytes, why);
    }

    boolean isGap() {
      return type.equals(GAP);
    }
  }

  public Dump {
    entries = List.copyOf(entries);
  }

  /**
   * Reads a file. Blocks while it reads, and changes nothing.
   *
   * @throws UsageException if its first block is not a readable header
   * @throws IOException if the file can't be read
   */
  static Dump of(Path file) throws IOException {
    Path path = file.toAbsolutePath();
    if (!Files.isRegularFile(path)) {
      throw new UsageException(file + (Files.exists(path) ? " is not a file" : ": no such file"));
    }
    Disk disk = new ReadOnlyDisk(path.getParent());
    long sizeBytes = Files.size(path);
    if (sizeBytes < SegmentHeader.BYTES) {
      throw new UsageException(
          "%s is not a segment file: it has %s bytes, but the segment header alone needs %s"
              .formatted(file, sizeBytes, SegmentHeader.BYTES));
    }
    String name = path.getFileName().toString();
    SegmentHeader header = header(disk, name, file);
    try (EntryCursor cursor = new EntryCursor(disk, name, header);
        LogFile segment = disk.open(name, FileMethod.FDATASYNC)) {
      return read(name, header, cursor, segment);
    }
  }

  /** Returns the text that {@code ackmark dump} prints for a file; empty if it is not a segment. */
  public static Optional<String> text(Path file) throws IOException {
    try {
      return Optional.of(DumpText.render(of(file)));
    } catch (UsageException e) {
      return Optional.empty();
    }
  }

  private static SegmentHeader header(Disk disk, String name, Path file) throws IOException {
    try {
      return Recovery.readHeader(disk, name);
    } catch (BadHeaderException e) {
      throw new UsageException(file + ": " + e.getMessage());
    }
  }

  private static Dump read(String name, SegmentHeader header, EntryCursor cursor, LogFile file)
      throws IOException {
    List<Entry> entries = new ArrayList<>();
    while (cursor.next()) {
      entries.add(entry(cursor, header));
    }
    long runEnd = cursor.endOffset();
    String why = causeAt(runEnd, file, header);
    long gapStart = runEnd;
    while (cursor.search()) {
      String cause = causeAt(gapStart, file, header);
      entries.add(Entry.gap(gapStart, cursor.offset() - gapStart, cause));
      do {
        entries.add(entry(cursor, header));
      } while (cursor.next());
      gapStart = cursor.endOffset();
    }
    return new Dump(name, cursor.sizeBytes(), header, entries, runEnd, why);
  }

  private static Entry entry(EntryCursor cursor, SegmentHeader header) {
    return new Entry(
        cursor.offset(),
        cursor.type().name().toLowerCase(Locale.ROOT),
        cursor.lsn(),
        cursor.durableLsn(),
        header.epoch(),
        cursor.payloadBytes(),
        "ok");
  }

  /** Finds out why there is no valid entry at an offset of a segment. */
  private static String causeAt(long offset, LogFile file, SegmentHeader header)
      throws IOException {
    MemorySegment head = Arena.ofAuto().allocate(EntryHeader.BYTES, EntryHeader.ALIGNMENT_BYTES);
    if (file.read(head, 0, EntryHeader.BYTES, offset) < EntryHeader.BYTES) {
      return "the file ends";
    }
    if (head.mismatch(MemorySegment.ofArray(new byte[EntryHeader.BYTES])) < 0) {
      return "zeros: nothing was written here";
    }
    if (EntryHeader.type(head, 0) == null) {
      return "data that is not a valid entry";
    }
    long epoch = EntryHeader.epoch(head, 0);
    if (epoch != header.epoch()) {
      return "an entry of epoch " + epoch + ", which is not this segment's epoch";
    }
    if (!new Place(header).headerCounts(head, 0, offset)) {
      return "header CRC mismatch: torn, corrupt, or left over in a recycled file";
    }
    long lsn = EntryHeader.lsn(head, 0);
    long end = offset + EntryHeader.BYTES + EntryHeader.payloadBytes(head, 0);
    return end > file.sizeBytes()
        ? "the file ends inside the record of lsn " + lsn
        : "the header of lsn " + lsn + " is valid, but the payload has a CRC mismatch";
  }
}
