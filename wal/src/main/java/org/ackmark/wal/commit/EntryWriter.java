package org.ackmark.wal.commit;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.ackmark.wal.WalCounters;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.format.EntryHeader;
import org.ackmark.wal.format.EntryType;
import org.ackmark.wal.segment.SegmentWriter;

/**
 * Writes buffered records to the active log segment. It also writes control entries, which store
 * metadata such as the durable LSN. A thread must hold the log's I/O lock to write; any thread may
 * read the counters.
 */
final class EntryWriter {
  private final WalOptions options;
  private final boolean direct;
  private final boolean syncsOnWrite;
  private final int blockBytes;
  private final AppendRing ring;
  private final Progress progress;
  private final List<StagedGroup> groups = new ArrayList<>();
  private final StagedGroup staging; // for direct files; else null
  private final PagePadding padding;
  private final LongAdder writes = new LongAdder();
  private final LongAdder writtenBytes = new LongAdder();
  private final LongAdder rolls = new LongAdder();
  private SegmentWriter segment;
  private volatile long roomBytes; // of that segment, for threads without the lock
  private volatile boolean rolled; // since the open files were last found few enough
  private long markedLsn; // the highest durable LSN that an entry in the log contains

  EntryWriter(
      WalOptions options,
      int blockBytes,
      AppendRing ring,
      Progress progress,
      SegmentWriter segment) {
    this.options = options;
    this.direct = options.variant().fileMethod().direct();
    this.syncsOnWrite = options.variant().fileMethod().syncsOnWrite();
    this.blockBytes = blockBytes;
    this.ring = ring;
    this.progress = progress;
    this.padding = new PagePadding(options, blockBytes);
    this.staging = direct ? newGroup() : null;
    continueIn(segment, progress.durableLsn());
  }

  /** Continues in other segments; the log is durable up to {@code lastLsn}, where it ends. */
  void continueIn(SegmentWriter next, long lastLsn) {
    segment = next;
    roomBytes = next.roomBytes();
    markedLsn = lastLsn;
  }

  SegmentWriter segment() {
    return segment;
  }

  /** Whether more than so many full segments wait for a sync, each with its file open. */
  boolean hasUnsyncedSegments(int count) {
    if (rolled) { // listing the files allocates
      rolled = segment.filesToSync().size() > count + 1;
    }
    return rolled;
  }

  /**
   * Whether a write may wait for the next segment, or for the sync of an old one. Any thread may
   * ask.
   */
  boolean changesSegment() {
    return rolled || ring.pendingBytes() + ring.oversizedBytes() > roomBytes;
  }

  long writtenBytes() {
    return writtenBytes.sum();
  }

  /** Returns the log's counters. Writes that sync are counted in addition to {@code syncs}. */
  WalCounters counters(long appends, long syncs) {
    long written = writes.sum();
    long synced = syncsOnWrite ? written : 0;
    return new WalCounters(appends, written, writtenBytes(), syncs + synced, rolls.sum());
  }

  /** Returns a group that is freed with the others; only while the log is being opened. */
  StagedGroup newGroup() {
    StagedGroup group = new StagedGroup(options.groupCapBytes(), blockBytes, progress);
    groups.add(group);
    return group;
  }

  /** The log has ended: waits for the groups that are being written, then closes the files. */
  void close() throws IOException {
    groups.forEach(StagedGroup::free);
    ring.free();
    padding.free();
    segment.close();
  }

  long write(long limitLsn, long capBytes) throws IOException {
    long total = 0;
    while (ring.nextLsn() <= limitLsn
        && ring.hasNext()
        && (total == 0 || total + nextEntryBytes() <= capBytes)) {
      long cap = Math.min(capBytes - total, options.groupCapBytes());
      total += direct ? writeStaged(limitLsn, cap) : writeRun(limitLsn, cap);
    }
    return total;
  }

  private int nextEntryBytes() {
    return EntryHeader.entryBytes(EntryHeader.payloadBytes(ring.memory(), ring.offset()));
  }

  /** Writes records that are adjacent in the ring and fit into the active segment, uncopied. */
  private long writeRun(long limitLsn, long capBytes) throws IOException {
    MemorySegment memory = ring.memory();
    boolean oversized = ring.nextIsOversized();
    int start = ring.offset();
    int end = start;
    makeRoom(EntryHeader.entryBytes(EntryHeader.payloadBytes(memory, start)));
    long filePosition = segment.position();
    long durable = progress.durableLsn();
    do {
      int entryBytes = EntryHeader.entryBytes(EntryHeader.payloadBytes(memory, end));
      int taken = end - start + entryBytes;
      if (end > start && (taken > capBytes || taken > segment.roomBytes())) {
        break;
      }
      pass(memory, end, entryBytes, durable, filePosition + (end - start));
      end += entryBytes;
    } while (ring.nextLsn() <= limitLsn && ring.hasNext() && ring.nextFollows(oversized, end));
    int bytes = end - start;
    written(bytes, padding.write(segment, memory, start, bytes), durable);
    ring.release();
    publish(ring.nextLsn() - 1);
    return bytes;
  }

  /** Moves the watermarks when the records up to {@code lsn} are written. */
  void publish(long lsn) throws IOException {
    if (!syncsOnWrite) {
      progress.written(lsn);
      return;
    }
    progress.writtenAndSynced(lsn);
    if (segment.rolledUnsynced() && segment.rolledBefore(lsn)) {
      segment.synced(segment.filesToSync());
    }
  }

  private void pass(
      MemorySegment memory, long offset, int entryBytes, long durable, long fileOffset) {
    segment.place().seal(memory, offset, durable, fileOffset);
    segment.placed(ring.nextLsn(), fileOffset);
    ring.advance(entryBytes);
  }

  /** Advances the segment and counts writes that were made or are about to be made. */
  private void written(long bytes, int calls, long durable) {
    segment.advance(bytes);
    roomBytes = segment.roomBytes();
    writes.add(calls);
    writtenBytes.add(bytes);
    markedLsn = Math.max(markedLsn, durable);
  }

  private long writeStaged(long limitLsn, long capBytes) throws IOException {
    stage(staging, limitLsn, capBytes);
    staging.write();
    publish(staging.lastLsn());
    return staging.bytes();
  }

  /** Moves at least one record from the ring to {@code group} and reserves the group's place. */
  void stage(StagedGroup group, long limitLsn, long capBytes) throws IOException {
    makeRoom(nextEntryBytes());
    group.begin(segment.file(), segment.position(), ring.nextLsn());
    long durable = progress.durableLsn();
    do {
      MemorySegment memory = ring.memory();
      int offset = ring.offset();
      int entryBytes = EntryHeader.entryBytes(EntryHeader.payloadBytes(memory, offset));
      long taken = group.bytes() + entryBytes;
      if (group.bytes() > 0
          && (taken > capBytes || taken > segment.roomBytes() || !group.fits(entryBytes))) {
        break;
      }
      pass(memory, offset, entryBytes, durable, group.nextFileOffset());
      group.add(memory, offset, entryBytes);
    } while (ring.nextLsn() <= limitLsn && ring.hasNext());
    ring.release();
    written(group.paddedBytes(), 1, durable);
  }

  private void makeRoom(long entryBytes) throws IOException {
    if (entryBytes > segment.roomBytes()) {
      segment.roll(entryBytes);
      rolls.increment();
      rolled = true;
    }
  }

  void mark(EntryType type, long lsn) throws IOException {
    int bytes = markBytes();
    makeRoom(bytes);
    boolean lowWater = type == EntryType.LOW_WATER;
    // A mark of an older epoch counts only up to the LSN that was kept, so the durable LSN in a
    // low-water mark must stay below the mark's own LSN.
    long durable = lowWater ? lsn - 1 : progress.durableLsn();
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment entry = arena.allocate(bytes, blockBytes);
      EntryHeader.begin(entry, 0, type, lowWater ? lsn : progress.writtenLsn(), 0, 0);
      segment.place().seal(entry, 0, durable, segment.position());
      written(bytes, padding.write(segment, entry, 0, bytes), durable);
    }
    if (lowWater) {
      segment.lowWaterMarked();
    }
  }

  private int markBytes() {
    return direct ? blockBytes : EntryHeader.BYTES;
  }

  /** Writes a mark if no entry contains the current durable LSN yet and the segment has space. */
  void markIfBehind() throws IOException {
    if (markedLsn < progress.durableLsn() && segment.roomBytes() >= markBytes()) {
      mark(EntryType.MARK, 0);
    }
  }
}
