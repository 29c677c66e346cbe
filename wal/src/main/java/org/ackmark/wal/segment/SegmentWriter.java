package org.ackmark.wal.segment;

import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.ackmark.wal.format.EntryHeader;
import org.ackmark.wal.format.EntryType;
import org.ackmark.wal.format.Place;
import org.ackmark.wal.format.SegmentHeader;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.io.NoSpaceException;

/**
 * Tracks the active log segment and its write position, and switches to the next segment. Keeps
 * files with unsynced entries open so that they can be synced in order.
 *
 * <p>Any thread may call {@link #segments}, {@link #originOf} and {@link #releaseSpares}. For all
 * other methods, the caller must hold the log's I/O lock.
 */
public final class SegmentWriter implements Closeable {
  /** The next segment must be ready when this fraction of the active one is left. */
  private static final int LAST_PART = 8;

  final SegmentFiles files;
  final Lineage lineage;
  private final SegmentPreallocator supply;
  private final FileMethod method;
  private final CopyOnWriteArrayList<Segment> segments;
  private final List<LogFile> unsynced = new ArrayList<>(); // files of full segments, oldest first

  private Segment active;
  private LogFile file;
  private List<LogFile> onlyFile; // kept, because most syncs ask for it
  private Place place;
  private long position;
  private long sizeBytes;
  private long hurriesAt; // a position
  private long pausesAt; // likewise
  private long activeSinceNs;
  private long lowWaterLsn;
  private Segment marked; // holds the newest low-water mark; null when a header holds it

  SegmentWriter(SegmentFiles files, FileMethod method, Recovery.Recovered recovered)
      throws IOException {
    this.files = files;
    this.lineage = files.lineage;
    this.method = method;
    this.segments = new CopyOnWriteArrayList<>(recovered.segments());
    this.lowWaterLsn = recovered.lowWaterLsn();
    this.supply = new SegmentPreallocator(files);
    try {
      activate(segments.getLast());
    } catch (IOException | RuntimeException | Error e) {
      supply.close();
      throw e;
    }
  }

  /** See {@link org.ackmark.wal.Wal#originOf}. */
  public long originOf(long lsn) {
    return lineage.originOf(lsn);
  }

  private void activate(Segment segment) throws IOException {
    file = files.disk.open(segment.name(), method);
    if (method == FileMethod.DIRECT_DSYNC && files.copiesOnWrite) {
      file = new OneWriterFile(file);
    }
    onlyFile = List.of(file);
    active = segment;
    active.use();
    activeSinceNs = System.nanoTime();
    place = new Place(segment.header());
    position = EntryCursor.alignUp(segment.headBytes(), segment.header().runAlignmentBytes());
    sizeBytes = Math.max(file.sizeBytes(), files.segmentBytes());
    // A mapped file can't be merely reserved, so the rest of its zeros need more time.
    boolean outrunsZeros = files.isMapped() && !files.commitsSync;
    hurriesAt = sizeBytes - sizeBytes / (outrunsZeros ? 2 : LAST_PART);
    pausesAt = outrunsZeros ? hurriesAt + SegmentFiles.STEP_BYTES : Long.MAX_VALUE;
    supply.prepare(segment.header().next(lowWaterLsn));
  }

  public long roomBytes() {
    return sizeBytes - position;
  }

  public long position() {
    return position;
  }

  public LogFile file() {
    return file;
  }

  /** Completes entry headers for the active segment. */
  public Place place() {
    return place;
  }

  public void placed(long lsn, long offset) {
    active.placed(lsn, offset);
  }

  /** Moves the position past {@code bytes}, to where the next write may start. */
  public void advance(long bytes) {
    position =
        Math.min(
            sizeBytes, EntryCursor.alignUp(position + bytes, active.header().runAlignmentBytes()));
    supply.written();
    if (position >= hurriesAt) {
      hurriesAt = Long.MAX_VALUE;
      supply.hurry();
    } else if (position >= pausesAt) {
      pausesAt = position + SegmentFiles.STEP_BYTES;
      supply.pauseIfLate();
    }
  }

  /** The current segment must be synced before anything in the next one counts as durable. */
  public void roll(long entryBytes) throws IOException {
    long filledInNs = System.nanoTime() - activeSinceNs;
    Segment next = supply.take(entryBytes);
    unsynced.add(file);
    segments.add(next);
    activate(next);
    supply.lastFilledIn(filledInNs);
  }

  /**
   * Returns the files to sync, in order, to make all writes durable. Afterwards call {@link
   * #synced}.
   */
  public List<LogFile> filesToSync() {
    if (unsynced.isEmpty()) {
      return onlyFile;
    }
    List<LogFile> all = new ArrayList<>(unsynced);
    all.add(file);
    return all;
  }

  public boolean rolledUnsynced() {
    return !unsynced.isEmpty();
  }

  /** Whether every record before the active segment is at or below {@code lsn}. */
  public boolean rolledBefore(long lsn) {
    return active.firstLsn() != 0 && active.firstLsn() <= lsn + 1;
  }

  /**
   * Closes the files in {@code done} that were full when {@link #filesToSync} returned them. The
   * last one stays open: it was active then, and may have been written to after its sync.
   */
  public void synced(List<LogFile> done) throws IOException {
    for (LogFile old : done.subList(0, done.size() - 1)) {
      if (unsynced.remove(old)) {
        old.close();
      }
    }
  }

  /** The segments of the log, oldest first; safe to read from any thread. */
  public List<Segment> segments() {
    return segments;
  }

  /** See {@link org.ackmark.wal.Wal#releaseSpares}. */
  public boolean releaseSpares() throws IOException {
    supply.awaitBackground(); // segments that are being retired become spares first
    return files.releaseSpares();
  }

  public void lowWaterMarked() {
    marked = active;
  }

  /**
   * Retires the segments wholly below the mark, which must be durable in the log. Keeps the segment
   * that holds the mark: it may have been filled since, and the headers of later segments may have
   * been made before the mark.
   */
  public void retireBelow(long lsn) {
    lowWaterLsn = lsn;
    int first = Math.max(0, Segment.indexOf(lsn, segments));
    int markIndex = segments.indexOf(marked);
    List<Segment> old =
        new ArrayList<>(segments.subList(0, markIndex < 0 ? first : Math.min(first, markIndex)));
    segments.removeAll(old);
    supply.retire(old);
  }

  /**
   * Writes a synced seal at the head of the next segment, so that a seal survives damage to the end
   * of the active one. Everything in the log must be synced before. This second seal is omitted if
   * the disk has no space at all.
   */
  public void sealNext(long lsn) throws IOException {
    try {
      Segment next = supply.takeLast();
      try (Arena arena = Arena.ofConfined();
          LogFile nextFile = files.disk.open(next.name(), FileMethod.FDATASYNC)) {
        MemorySegment seal = arena.allocate(EntryHeader.BYTES, EntryHeader.ALIGNMENT_BYTES);
        EntryHeader.begin(seal, 0, EntryType.SEAL, lsn, 0, 0);
        new Place(next.header()).seal(seal, 0, lsn, SegmentHeader.BYTES);
        nextFile.write(seal, 0, EntryHeader.BYTES, SegmentHeader.BYTES);
        nextFile.sync();
      }
    } catch (NoSpaceException e) {
      // the log itself is complete and sealed
    }
    supply.finish();
  }

  /** The segment prepared in the background belongs to the epoch that a truncation ends. */
  void abandon() throws IOException {
    Segment prepared = supply.cancel();
    if (prepared != null) {
      segments.add(prepared);
    }
    close();
    supply.finish();
  }

  @Override
  public void close() throws IOException {
    supply.close();
    try (LogFile _ = file) {
      closeUnsynced();
    }
  }

  /** Closes every file, even if one of them throws. */
  private void closeUnsynced() throws IOException {
    if (!unsynced.isEmpty()) {
      try (LogFile _ = unsynced.removeFirst()) {
        closeUnsynced();
      }
    }
  }
}
