package org.ackmark.bench.crash.catalogue;

import static java.nio.file.StandardOpenOption.READ;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Set;
import java.util.concurrent.locks.StampedLock;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.spi.ForeignLog;

/**
 * Memory-mapped segments without checksums. A commit syncs the records, and then a pointer to their
 * end in the segment's first page. Recovery ignores all that lies behind the pointer.
 */
final class MappedLog implements ForeignLog {
  private static final int HEADER_BYTES = 4096;
  private static final int RARE_COMMITS = 100;
  private static final ValueLayout.OfLong POINTER = ValueLayout.JAVA_LONG;
  private static final ValueLayout.OfInt LENGTH = ValueLayout.JAVA_INT_UNALIGNED;

  private final SegmentFolder folder;
  private final Set<Flaw> flaws;
  private final FailStop failStop = new FailStop();
  private final StampedLock mapping = new StampedLock(); // shared by copies outside the monitor
  private Arena arena; // null if nothing is mapped
  private MemorySegment segment;
  private int number;
  private long end;
  private long committedEnd;
  private long commits;

  MappedLog(SegmentFolder folder, Set<Flaw> flaws) throws IOException {
    this.folder = folder;
    this.flaws = flaws;
    map(Math.max(1, folder.lastNumber()), 0);
  }

  @SuppressWarnings("MustBeClosedChecker") // unmap closes the arena
  private void map(int next, long neededBytes) throws IOException {
    try (FileChannel file = folder.open(next)) {
      long bytes = Math.max(folder.segmentBytes(), HEADER_BYTES + neededBytes);
      arena = Arena.ofShared();
      segment = file.map(FileChannel.MapMode.READ_WRITE, 0, Math.max(bytes, file.size()), arena);
      file.force(true); // the size, and a pointer that a kill has left in the page cache
    } catch (IOException e) {
      unmap();
      throw e;
    }
    number = next;
    end = Math.max(HEADER_BYTES, segment.get(POINTER, 0));
    committedEnd = end;
  }

  @Override
  public long append(ByteBuffer record) throws IOException {
    MemorySegment slot;
    long token;
    long stamp;
    synchronized (this) {
      slot = reserve(record);
      token = SegmentFolder.token(number, end);
      if (!flaws.contains(Flaw.UNFILLED_SLOT)) {
        slot.copyFrom(MemorySegment.ofBuffer(record));
        return token;
      }
      stamp = mapping.readLock();
    }
    try {
      slot.copyFrom(MemorySegment.ofBuffer(record));
    } finally {
      mapping.unlockRead(stamp);
    }
    return token;
  }

  private MemorySegment reserve(ByteBuffer record) throws IOException {
    requireOpen();
    long bytes = LENGTH.byteSize() + record.remaining();
    if (end + bytes > segment.byteSize()) {
      failStop.attempt(() -> {
        commit();
        unmap();
        map(number + 1, bytes);
      });
    }
    segment.set(LENGTH, end, record.remaining());
    end += bytes;
    return segment.asSlice(end - record.remaining());
  }

  @Override
  public synchronized void await(long token) throws IOException {
    if (token > SegmentFolder.token(number, committedEnd)) {
      failStop.attempt(this::commit);
    }
  }

  private void commit() throws IOException {
    requireOpen();
    if (end == committedEnd) {
      return;
    }
    commits++;
    if (!flaws.contains(Flaw.EARLY_POINTER)) {
      segment.asSlice(committedEnd, end - committedEnd).force();
    }
    segment.set(POINTER, 0, end);
    if (!flaws.contains(Flaw.RARE_SKIP) || commits % RARE_COMMITS != 0) {
      segment.asSlice(0, end).force();
    }
    committedEnd = end;
  }

  private void requireOpen() throws IOException {
    failStop.check();
    if (arena == null) {
      throw new IOException("the log is closed");
    }
  }

  @Override
  public synchronized void replay(RecordVisitor visitor) throws IOException {
    failStop.attempt(this::commit);
    Frames.Sink sink = Frames.numbered(visitor);
    for (int each : folder.numbers()) {
      try (FileChannel file = FileChannel.open(folder.file(each), READ);
          Arena reading = Arena.ofConfined()) {
        scan(file.map(FileChannel.MapMode.READ_ONLY, 0, file.size(), reading), sink);
      }
    }
  }

  private static void scan(MemorySegment mapped, Frames.Sink sink) throws IOException {
    long pointer = mapped.get(POINTER, 0);
    long offset = HEADER_BYTES;
    while (offset < pointer) {
      int length = mapped.get(LENGTH, offset);
      offset += LENGTH.byteSize();
      if (length <= 0 || length > pointer - offset) {
        throw new IOException("a committed record has length=" + length);
      }
      sink.accept(mapped.asSlice(offset, length).asByteBuffer());
      offset += length;
    }
  }

  private void unmap() {
    if (arena != null) {
      mapping.unlockWrite(mapping.writeLock()); // waits for the copies
      arena.close();
      arena = null;
    }
  }

  @Override
  public synchronized void close() {
    unmap();
  }
}
