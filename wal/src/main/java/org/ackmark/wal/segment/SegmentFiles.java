package org.ackmark.wal.segment;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Set;
import org.ackmark.wal.Level;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.directory.WholeFile;
import org.ackmark.wal.format.BadHeaderException;
import org.ackmark.wal.format.SegmentHeader;
import org.ackmark.wal.format.SegmentName;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.io.NoSpaceException;

/**
 * Creates and removes segment files. A new file is prepared under a temporary name, and is renamed
 * only after its blocks and header are durable. The rename is durable before {@link #make} returns.
 * A crash therefore can't leave an incomplete header in a renamed file, so an invalid header there
 * indicates corruption.
 *
 * <p>Thread-safe. Calls block on disk I/O.
 */
final class SegmentFiles {
  /** Size of a step of {@link #fill}. A commit may have to wait for one. */
  static final int STEP_BYTES = 256 << 10;

  private static final MemorySegment ZEROS = Arena.global().allocate(1 << 20, SegmentHeader.BYTES);

  final Disk disk;
  private final long segmentBytes;
  private final int runAlignmentBytes;
  private final FileMethod method;
  private final Preallocation preallocation;
  private final int minSpares;
  private final long maxSpares;
  final boolean commitsSync;
  final boolean copiesOnWrite; // asked once, because the answer takes a scan of all mounts
  final SurplusSpares surplus;
  final SpareMaker spareMaker = new SpareMaker(this);
  volatile Lineage lineage = Lineage.UNKNOWN; // of the epoch whose segments are being made
  private final Deque<String> spares = new ArrayDeque<>(); // guarded by this, as are the next
  private long reservations;
  private boolean released; // the spares gave way to another file, and no segment was retired since
  private String begun; // the unfinished file of the next segment, or null

  /** Each write, the first entry and the end are at multiples of {@code runAlignmentBytes}. */
  SegmentFiles(Disk disk, WalOptions options, int runAlignmentBytes) {
    this.disk = disk;
    this.surplus = new SurplusSpares(disk);
    this.segmentBytes = aligned(options.segmentBytes(), runAlignmentBytes);
    this.runAlignmentBytes = runAlignmentBytes;
    this.method = options.variant().fileMethod();
    this.preallocation = options.preallocation();
    this.minSpares = preallocation == Preallocation.PREPARED ? options.spareSegments() : 0;
    // Without room above the minimum, a cleaned log would delete segments and make new ones.
    this.maxSpares = reuses() ? (long) options.spareSegments() + minSpares : 0;
    this.commitsSync = options.variant().level() == Level.SYNCED;
    this.copiesOnWrite = disk.copiesOnWrite();
  }

  interface Head {
    /** Returns the header, followed by the records that the segment takes over, if any. */
    MemorySegment of(Segment segment, Arena arena) throws IOException;
  }

  private static final Head HEADER_ONLY = (segment, arena) -> segment.header().encode(arena);

  /** Creates a segment with space for an entry of {@code entryBytes}. */
  Segment make(SegmentHeader header, long entryBytes) throws IOException {
    return make(header, HEADER_ONLY, entryBytes);
  }

  /** Begins the segment with {@code head}: its header and {@code entryBytes} bytes of entries. */
  Segment make(SegmentHeader header, Head head, long entryBytes) throws IOException {
    long sizeBytes =
        Math.max(segmentBytes, aligned(firstEntryOffset() + entryBytes, runAlignmentBytes));
    try {
      return make(header, head, sizeBytes, takeSpare(SegmentName.unfinished(header.number())));
    } catch (NoSpaceException | NoSuchFileException e) { // somebody may have deleted the begun file
      if (isNamed(header) || (e instanceof NoSpaceException && !releaseSpares())) {
        throw e;
      }
      return make(header, head, sizeBytes, false);
    }
  }

  /** If a segment has its name despite a failure, the directory's sync failed: never retry that. */
  private boolean isNamed(SegmentHeader header) throws IOException {
    return disk.list().contains(SegmentName.segment(header.number()));
  }

  /**
   * Deletes all spares, and allows no new ones until a segment is retired. The deletions need no
   * sync, because a spare that a crash brings back is adopted like any other. The caller must not
   * hold this object's lock.
   *
   * @return whether spares have held space, or may have
   */
  boolean releaseSpares() throws IOException {
    synchronized (spareMaker) { // or a spare that is being finished would be added afterwards
      spareMaker.abandon();
      return deleteSpares();
    }
  }

  private synchronized boolean deleteSpares() throws IOException {
    released |= surplus.deleteAll() || makesSpares() || !spares.isEmpty();
    while (!spares.isEmpty()) {
      deleteSpare(disk, spares.remove());
    }
    return released;
  }

  /** Spares are no part of the log, so an operator may have deleted them already. */
  static void deleteSpare(Disk disk, String name) throws IOException {
    try {
      disk.delete(name);
    } catch (NoSuchFileException e) {
      // its space is free
    }
  }

  synchronized boolean sparesAreReleased() {
    return released;
  }

  /**
   * Creates the last segment of a log that is being closed. The next recovery reuses its file, so
   * it has the usual size. On a full disk it has only the space for a seal about the segments
   * before it.
   */
  Segment makeLast(SegmentHeader header) throws IOException {
    try {
      return make(header, 0);
    } catch (NoSpaceException e) {
      return make(header, HEADER_ONLY, 0, false);
    }
  }

  /** Like {@link #make} after {@link #extendAtOnce}, for a log that waits for the segment. */
  Segment makeAtOnce(SegmentHeader header, long entryBytes) throws IOException {
    try {
      extendAtOnce(header);
    } catch (NoSpaceException e) {
      if (!releaseSpares()) {
        throw e;
      }
    }
    return make(header, entryBytes);
  }

  /**
   * Lets the device zero the blocks of the next segment that {@link #fill} has not reached. If it
   * can't, they are reserved, which takes no time; the first sync of each costs more instead.
   *
   * @return whether blocks were reserved that should be read into the page cache. That delays some
   *     syncs, so where commits wait for one it pays only for a segment that is recycled. Other
   *     commits spend most of their time on getting new pages.
   */
  synchronized boolean extendAtOnce(SegmentHeader header) throws IOException {
    if (!fillsWithZeros() || !extend(header, this::zeroOrReserve)) {
      return false;
    }
    // A log that is cleaned needs its spares, the active segment and the next; one with more grows.
    boolean recycled = reuses() && ++reservations <= maxSpares + 2L;
    return (recycled || !commitsSync) && !method.direct();
  }

  // Not for a log that has time: written zeros stay in the page cache, while a write to a part of
  // a page that the device has zeroed must read that page first.
  private boolean zeroOrReserve(LogFile file) throws IOException {
    boolean reserves = !file.extendWithDeviceZeros(segmentBytes) && mayReserve();
    if (reserves) {
      file.reserve(segmentBytes);
    }
    return reserves;
  }

  /**
   * Fills the next part of the next segment's file with zeros, and syncs it. Returns false when
   * nothing is left to do before {@link #make}.
   */
  boolean fill(SegmentHeader header) throws IOException {
    return fillsWithZeros() && extend(header, this::fillNext);
  }

  boolean fillNext(LogFile file) throws IOException {
    long presentBytes = file.sizeBytes();
    fillWithZeros(file, presentBytes, Math.min(segmentBytes, presentBytes + STEP_BYTES));
    return presentBytes + STEP_BYTES < segmentBytes;
  }

  private interface Extension {
    boolean of(LogFile file) throws IOException;
  }

  /** Extends the next segment's file, and returns the result; false if a spare will be used. */
  private synchronized boolean extend(SegmentHeader header, Extension extension)
      throws IOException {
    if (begun == null && !spares.isEmpty()) {
      return false;
    }
    String name = SegmentName.unfinished(header.number());
    if (!takeSpare(name)) {
      WholeFile.begin(disk, name);
    }
    try (LogFile file = disk.open(name, FileMethod.FDATASYNC)) {
      boolean result = extension.of(file);
      begun = name;
      return result;
    } catch (NoSuchFileException e) {
      return extend(header, extension); // somebody has deleted it, so begin another
    } catch (IOException e) {
      WholeFile.deleteAfter(e, disk, name); // what it holds is unknown
      throw e;
    }
  }

  private boolean reuses() {
    return preallocation == Preallocation.RECYCLED || preallocation == Preallocation.PREPARED;
  }

  /** Whether the next segment is a spare, and is written through the page cache. */
  synchronized boolean nextMayBeEvicted() {
    return begun == null && !spares.isEmpty() && !method.direct();
  }

  boolean isMapped() {
    return method == FileMethod.MAPPED;
  }

  private boolean mayReserve() {
    return switch (method) {
      case DIRECT -> false; // without a sync, a crash of the kernel takes what reserved blocks hold
      case MAPPED -> false; // where nothing can be reserved, a store to a full disk ends the JVM
      default -> !copiesOnWrite;
    };
  }

  boolean fillsWithZeros() {
    return switch (preallocation) {
      case APPEND, SPARSE -> false;
      // Reserved blocks are suspected of one log of direct writes on btrfs that did not open after
      // a power cut.
      case ZERO_FILLED, RECYCLED, PREPARED -> method.direct() || !copiesOnWrite;
    };
  }

  private Segment make(SegmentHeader header, Head head, long sizeBytes, boolean recycled)
      throws IOException {
    Segment segment = new Segment(header);
    String temporary = SegmentName.unfinished(header.number());
    if (!recycled) {
      WholeFile.begin(disk, temporary);
    }
    WholeFile.finish(
        disk,
        temporary,
        segment.name(),
        file -> {
          allocate(file, sizeBytes);
          try (Arena arena = Arena.ofConfined()) {
            MemorySegment first = head.of(segment, arena);
            lineage.writeTo(first);
            file.write(first, 0, first.byteSize(), 0);
          }
        });
    return segment;
  }

  /** Gives this name to the file that was begun, or to a spare; returns false without either. */
  private synchronized boolean takeSpare(String name) throws IOException {
    String spare = begun == null ? spares.poll() : begun;
    begun = null;
    if (spare == null) {
      return false;
    }
    if (!spare.equals(name)) {
      try {
        disk.rename(spare, name);
      } catch (NoSuchFileException e) {
        return takeSpare(name); // somebody has deleted that one
      }
    }
    return true;
  }

  void allocate(LogFile file, long sizeBytes) throws IOException {
    switch (preallocation) {
      case APPEND -> {}
      case SPARSE -> file.resize(sizeBytes);
      case ZERO_FILLED, RECYCLED, PREPARED -> prepare(file, sizeBytes);
    }
  }

  private void prepare(LogFile file, long sizeBytes) throws IOException {
    long presentBytes = file.sizeBytes();
    if (fillsWithZeros()) {
      fillWithZeros(file, presentBytes, sizeBytes);
    } else if (sizeBytes > presentBytes) {
      file.reserve(sizeBytes); // zeros would take time and reserve no space
    }
  }

  /** Extends a file with zeros and syncs it, so that later syncs commit only data. */
  static void fillWithZeros(LogFile file, long fromBytes, long toBytes) throws IOException {
    for (long at = fromBytes; at < toBytes; at += ZEROS.byteSize()) {
      file.write(ZEROS, 0, Math.min(ZEROS.byteSize(), toBytes - at), at);
    }
    if (toBytes > fromBytes) {
      file.sync();
    }
  }

  /** Keeps the segment's file for recycling if the options ask for that; otherwise deletes it. */
  void retire(Segment segment) throws IOException {
    retire(segment, false);
  }

  /** If {@code gently}, a large file that is not kept is left to {@link #surplus}. */
  synchronized void retire(Segment segment, boolean gently) throws IOException {
    released = false;
    if (!wanted(segment.name())) {
      if (gently && maxSpares > 0 && segmentBytes > 2 * SurplusSpares.STEP_BYTES) {
        surplus.add(segment);
      } else {
        disk.delete(segment.name());
      }
      return;
    }
    String spare = SegmentName.spare(segment.number());
    disk.rename(segment.name(), spare);
    disk.sync(); // its old name must be gone before its header changes
    spares.add(spare);
  }

  /**
   * Adopts complete spare files that an earlier opening left. Deletes other spares and unfinished
   * files.
   *
   * <p>If the sync failed that should have made a spare's new name durable, the file's old name may
   * come back after a crash. A sync that succeeds now would not prove the opposite, so the file is
   * renamed again.
   *
   * @param names all files of the directory
   */
  synchronized void adopt(Collection<String> names) throws IOException {
    for (String name : names) {
      if (SegmentName.isUnfinished(name)) {
        disk.delete(name);
      } else if (SegmentName.spareNumber(name).isPresent()) {
        adopt(name, names);
      } else if (SpareMaker.hasMade(name) && wanted(name)) {
        spares.add(name);
      } else if (SpareMaker.hasMade(name)) {
        disk.delete(name);
      }
    }
    if (!spares.isEmpty()) {
      disk.sync();
    }
  }

  // If its old name were in use again, renaming the spare would replace a segment.
  private void adopt(String spare, Collection<String> names) throws IOException {
    String old = SegmentName.segment(SegmentName.spareNumber(spare).orElseThrow());
    if (names.contains(old) || !wanted(spare)) {
      disk.delete(spare);
      return;
    }
    if (wasSegment(spare)) {
      disk.rename(spare, old);
      disk.rename(old, spare);
    }
    spares.add(spare);
  }

  /** Whether the options ask for spares that are created in advance. */
  boolean makesSpares() {
    return minSpares > 0;
  }

  synchronized boolean lacksSpares() {
    return !released && spares.size() < minSpares;
  }

  /** Returns a name that no spare has: the prefix and a number. */
  synchronized String freeSpareName(String prefix) {
    Set<String> taken = Set.copyOf(spares);
    int number = 1;
    while (taken.contains(prefix + number)) {
      number++;
    }
    return prefix + number;
  }

  /** Takes a whole file that was created in advance. */
  synchronized void addSpare(String name) {
    spares.add(name);
  }

  private boolean wanted(String name) throws IOException {
    return spares.size() < maxSpares && isWhole(name);
  }

  private boolean isWhole(String name) throws IOException {
    try (LogFile file = disk.open(name, FileMethod.FDATASYNC)) {
      return file.sizeBytes() == segmentBytes;
    }
  }

  /** Whether the file may have been the segment with its number; its header says so. */
  private boolean wasSegment(String spare) throws IOException {
    try {
      return Recovery.readHeader(disk, spare).number()
          == SegmentName.spareNumber(spare).orElseThrow();
    } catch (BadHeaderException e) {
      return false; // the file never was a segment
    }
  }

  /** Size of the largest entry that a segment of the usual size holds. */
  long roomBytes() {
    return segmentBytes - firstEntryOffset();
  }

  /** Size of all files except those made for a larger entry. */
  long segmentBytes() {
    return segmentBytes;
  }

  private long firstEntryOffset() {
    return EntryCursor.alignUp(SegmentHeader.BYTES, runAlignmentBytes);
  }

  /** Files end at a whole block, even if writes are not aligned to blocks. */
  private static long aligned(long bytes, int runAlignmentBytes) {
    return EntryCursor.alignUp(bytes, Math.max(SegmentHeader.BYTES, runAlignmentBytes));
  }
}
