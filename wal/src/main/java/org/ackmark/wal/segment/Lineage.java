package org.ackmark.wal.segment;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.ackmark.wal.format.SegmentHeader;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;

/**
 * Says which epoch appended which records, by a random number for each epoch: its {@linkplain
 * org.ackmark.wal.Wal#originOf origin}. Epoch numbers would not do, because a copy of a log repeats
 * them, and an opening copies records into its own epoch. Every segment header holds the lineage,
 * because older segments are retired. Recovery does not depend on it. Immutable.
 */
final class Lineage {
  static final Lineage UNKNOWN = new Lineage(new TreeMap<>());

  /** The place in the header's block: count 4, for each run first LSN 8 and origin 8, CRC32C 4. */
  private static final int AT = 96;

  private static final int RUN_BYTES = 2 * Long.BYTES;
  private static final int MAX_RUNS = 240;

  private final TreeMap<Long, Long> originByFirstLsn;

  private Lineage(TreeMap<Long, Long> originByFirstLsn) {
    this.originByFirstLsn = originByFirstLsn;
  }

  /** Returns 0 if it is unknown. */
  long originOf(long lsn) {
    Map.Entry<Long, Long> run = originByFirstLsn.floorEntry(lsn);
    return run == null ? 0 : run.getValue();
  }

  /**
   * Returns the lineage of a new epoch that keeps the records up to {@code lastLsn}. If the header
   * is full, it forgets the oldest origins, except where a backup may end without a record to
   * compare: before {@code firstLsn}, and at {@code backupLsns}.
   */
  Lineage continuedAfter(long lastLsn, long firstLsn, List<Long> backupLsns) {
    TreeMap<Long, Long> runs = new TreeMap<>(originByFirstLsn.headMap(lastLsn, true));
    runs.put(runs.isEmpty() ? lastLsn : lastLsn + 1, UUID.randomUUID().getLeastSignificantBits());
    Set<Long> needed = new HashSet<>();
    needed.add(runs.floorKey(firstLsn - 1));
    backupLsns.forEach(lsn -> needed.add(runs.floorKey(lsn)));
    for (Long start = runs.firstKey(); runs.size() > MAX_RUNS; start = runs.higherKey(start)) {
      if (!needed.contains(start)) {
        Map.Entry<Long, Long> before = runs.lowerEntry(start);
        if (before == null || before.getValue() == 0) {
          runs.remove(start);
        } else {
          runs.put(start, 0L); // or its records would get the origin of the run before
        }
      }
    }
    return new Lineage(runs);
  }

  /** For a log without backups. */
  Lineage continuedAfter(long lastLsn, long firstLsn) {
    return continuedAfter(lastLsn, firstLsn, List.of());
  }

  void writeTo(MemorySegment header) {
    ByteBuffer out = place(header).putInt(originByFirstLsn.size());
    originByFirstLsn.forEach((firstLsn, origin) -> out.putLong(firstLsn).putLong(origin));
    out.putInt(crc(out));
  }

  /** Returns {@link #UNKNOWN} if it is damaged, or an earlier version wrote the segment. */
  static Lineage read(Disk disk, Segment segment) throws IOException {
    try (Arena arena = Arena.ofConfined();
        LogFile file = disk.open(segment.name(), FileMethod.FDATASYNC)) {
      MemorySegment header = arena.allocate(SegmentHeader.BYTES);
      var _ = file.read(header, 0, SegmentHeader.BYTES, 0);
      ByteBuffer in = place(header);
      TreeMap<Long, Long> runs = new TreeMap<>();
      for (int left = in.getInt(); left > 0 && in.position() < MAX_RUNS * RUN_BYTES; left--) {
        runs.put(in.getLong(), in.getLong());
      }
      return crc(in) == in.getInt() ? new Lineage(runs) : UNKNOWN;
    }
  }

  private static ByteBuffer place(MemorySegment header) {
    return header
        .asSlice(AT, SegmentHeader.BYTES - AT)
        .asByteBuffer()
        .order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Covers the bytes before the position. */
  private static int crc(ByteBuffer content) {
    CRC32C crc = new CRC32C();
    crc.update(content.slice(0, content.position()));
    return (int) crc.getValue();
  }
}
