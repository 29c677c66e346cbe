package org.ackmark.wal.segment;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.ackmark.wal.CorruptLogException;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.format.BadHeaderException;
import org.ackmark.wal.format.SegmentHeader;
import org.ackmark.wal.format.SegmentName;
import org.ackmark.wal.io.Disk;

/**
 * Reads the records that recovery would find in a directory, without changing any file. The log
 * must not be open. Blocks on disk I/O. Not thread-safe.
 */
public final class StoredLog {
  private final LogScan.Found found;
  private final LogReader reader;
  private final Lineage lineage;

  private StoredLog(Disk disk, LogScan.Found found) throws IOException {
    this.lineage = Lineage.read(disk, found.segments().getLast());
    this.found = found;
    this.reader = new LogReader(disk, found.segments().subList(0, found.endSegment() + 1));
  }

  /**
   * Checks every record.
   *
   * @throws CorruptLogException when durable data is corrupt or missing, or there is no segment
   */
  public static StoredLog read(Disk disk) throws IOException {
    List<Segment> segments = new ArrayList<>();
    for (long number : segmentNumbers(disk)) {
      SegmentHeader header = header(disk, number);
      if (header.number() != number
          || (!segments.isEmpty()
              && !header.logId().equals(segments.getFirst().header().logId()))) {
        throw new CorruptLogException(
            SegmentName.segment(number), 0, 0, "the file was renamed, or belongs to another log");
      }
      segments.add(new Segment(header));
    }
    if (segments.isEmpty()) {
      throw new CorruptLogException(disk.toString(), 0, 0, "the directory holds no segment");
    }
    return new StoredLog(disk, LogScan.read(disk, segments, 0));
  }

  /** Returns the ID of the log in a directory, which may be open; empty if it has no segment. */
  public static Optional<UUID> id(Disk disk) throws IOException {
    return ofNewest(disk, newest -> newest.header().logId());
  }

  /** Like {@link #originOf(long)}, for the log in a directory, which may be open. */
  public static long storedOrigin(Disk disk, long lsn) throws IOException {
    return ofNewest(disk, newest -> Lineage.read(disk, newest).originOf(lsn)).orElse(0L);
  }

  /**
   * Asks the log in a directory, which may be open, to remember the origin of a backup's last
   * record, however often it is opened. Replaces that backup's earlier requests, except one for
   * {@code keptLsn}. Durable with the log's next segment, or when the file system writes it back.
   */
  public static void rememberOrigin(Disk disk, UUID backup, long lsn, long keptLsn)
      throws IOException {
    new BackupPoint(backup, lsn).store(disk, keptLsn);
  }

  private interface Reading<T> {
    T of(Segment segment) throws IOException;
  }

  private static <T> Optional<T> ofNewest(Disk disk, Reading<T> reading) throws IOException {
    List<Long> numbers = segmentNumbers(disk);
    while (!numbers.isEmpty()) {
      try {
        return Optional.of(reading.of(new Segment(header(disk, numbers.getLast()))));
      } catch (NoSuchFileException | CorruptLogException e) {
        long tried = numbers.getLast();
        numbers = segmentNumbers(disk);
        if (numbers.contains(tried)) {
          throw e;
        } // otherwise it was deleted or recycled meanwhile
      }
    }
    return Optional.empty();
  }

  static List<Long> segmentNumbers(Disk disk) throws IOException {
    return disk.list().stream()
        .flatMapToLong(name -> SegmentName.segmentNumber(name).stream())
        .sorted()
        .boxed()
        .toList();
  }

  private static SegmentHeader header(Disk disk, long number) throws IOException {
    String name = SegmentName.segment(number);
    try {
      return Recovery.readHeader(disk, name);
    } catch (BadHeaderException e) {
      throw new CorruptLogException(name, 0, 0, e.getMessage());
    }
  }

  /**
   * Whether a log gives this name to a segment, a spare, a backup point or a file that it is
   * preparing.
   */
  public static boolean owns(String name) {
    return SegmentName.segmentNumber(name).isPresent()
        || SegmentName.spareNumber(name).isPresent()
        || SegmentName.isUnfinished(name)
        || SpareMaker.hasMade(name)
        || BackupPoint.named(name).isPresent();
  }

  /** The low-water mark. */
  public long firstLsn() {
    return found.lowWaterLsn();
  }

  /** LSN of the last record; {@code firstLsn() - 1} when there is none. */
  public long lastLsn() {
    return found.lastLsn();
  }

  /** See {@link org.ackmark.wal.Wal#originOf}. */
  public long originOf(long lsn) {
    return lineage.originOf(lsn);
  }

  /** Visits a range of records, which must be empty or lie within the log. */
  public void replay(long fromLsn, long toLsn, RecordVisitor visitor) throws IOException {
    reader.replay(fromLsn, toLsn, visitor);
  }
}
