package org.ackmark.bench.crash.simulated;

import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.ackmark.wal.format.BadHeaderException;
import org.ackmark.wal.format.EntryType;
import org.ackmark.wal.format.SegmentHeader;
import org.ackmark.wal.format.SegmentName;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.segment.EntryCursor;
import org.ackmark.wal.segment.Recovery;
import org.apache.commons.io.function.Uncheck;

/**
 * Scans a log's segment files for missing records after a simulated crash. The scan is about twenty
 * times faster than a full recovery, so the test uses it to select the crashes on which to run
 * recovery.
 *
 * <p>Each entry in a segment stores the log's durable LSN at the time of writing. Recovery assumes
 * that all records up to that LSN are on disk. The scan also returns the highest durable LSN that
 * it finds, so that the test can verify this assumption. Immutable.
 */
final class SegmentEntries {
  private final Set<Long> records = new HashSet<>();
  private final Set<String> used = new HashSet<>();
  private long durableLsn;

  /** Reads a disk that does not change. */
  SegmentEntries(Disk disk) {
    Map<String, SegmentHeader> segments = new TreeMap<>();
    for (String name : Uncheck.get(disk::list)) {
      header(disk, name).ifPresent(header -> segments.put(name, header));
    }
    segments.forEach((name, header) -> read(disk, name, header, keptOf(header, segments.values())));
  }

  /** Returns the header of a readable segment. Recovery will check the others. */
  private static Optional<SegmentHeader> header(Disk disk, String name) {
    OptionalLong number = SegmentName.segmentNumber(name);
    if (number.isEmpty()) {
      return Optional.empty();
    }
    try {
      SegmentHeader header = Recovery.readHeader(disk, name);
      return Optional.of(header).filter(read -> read.number() == number.getAsLong());
    } catch (IOException | BadHeaderException e) {
      return Optional.empty(); // its records then count as missing
    }
  }

  /**
   * Returns the last LSN that later epochs have kept of a segment. Later records in it are void.
   */
  private static long keptOf(SegmentHeader segment, Collection<SegmentHeader> all) {
    return all.stream()
        .filter(header -> header.epoch() > segment.epoch())
        .mapToLong(SegmentHeader::keptLsn)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  private void read(Disk disk, String name, SegmentHeader header, long keptLsn) {
    try (EntryCursor cursor = new EntryCursor(disk, name, header)) {
      while (cursor.next()) {
        durableLsn = Math.max(durableLsn, Math.min(cursor.durableLsn(), keptLsn));
        if (cursor.type() == EntryType.RECORD && cursor.lsn() <= keptLsn) {
          records.add(cursor.lsn());
          used.add(name);
        }
      }
    } catch (IOException e) {
      // the remaining records count as missing
    }
  }

  /** Returns the highest LSN that an entry reports as durable; 0 if none does. */
  long durableLsn() {
    return durableLsn;
  }

  int rolls() {
    return Math.max(0, used.size() - 1);
  }

  boolean hold(long lsn, long lastLsn) {
    return LongStream.rangeClosed(lsn + 1, lastLsn).allMatch(records::contains);
  }
}
