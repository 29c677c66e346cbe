package org.ackmark.wal.segment;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.ackmark.wal.format.EntryHeader;
import org.ackmark.wal.format.EntryType;
import org.ackmark.wal.format.Place;
import org.ackmark.wal.format.SegmentHeader;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;

/**
 * A buffered cursor over the entries of one log segment. {@link #next} advances to the following
 * entry. {@link #search} looks for a valid entry by trying every aligned file offset. After either
 * has returned true, the other methods describe the entry that was found. Not thread-safe.
 */
public final class EntryCursor implements Closeable {
  private final FileWindow window;
  private final SegmentHeader header;
  private final Place place;

  // of the current entry
  private long offset;
  private EntryType type;
  private long lsn;
  private int payloadBytes;

  private long endOffset = SegmentHeader.BYTES; // where the next one is expected

  public EntryCursor(Disk disk, String name, SegmentHeader header) throws IOException {
    this(disk, name, header, new ReadBuffers());
  }

  /** Borrows its memory from {@code buffers} until it is closed. */
  EntryCursor(Disk disk, String name, SegmentHeader header, ReadBuffers buffers)
      throws IOException {
    this.header = header;
    this.place = new Place(header);
    this.window = open(disk.open(name, FileMethod.FDATASYNC), buffers);
  }

  private static FileWindow open(LogFile file, ReadBuffers buffers) throws IOException {
    try {
      return new FileWindow(file, buffers);
    } catch (IOException | RuntimeException | Error e) {
      try (file) {
        throw e;
      }
    }
  }

  public void moveTo(long fileOffset) {
    endOffset = fileOffset;
  }

  /**
   * Moves to the entry that follows: at the end of this one, or where the next write would have
   * started. Returns false, and does not move, when there is no valid entry.
   */
  public boolean next() throws IOException {
    long runStart = alignUp(endOffset, header.runAlignmentBytes());
    if (countsAt(endOffset)) {
      return accept(endOffset);
    }
    return runStart != endOffset && countsAt(runStart) && accept(runStart);
  }

  /** Moves to the next valid entry at any aligned offset; returns false when there is none. */
  public boolean search() throws IOException {
    long last = window.sizeBytes() - EntryHeader.BYTES;
    for (long at = alignUp(endOffset, EntryHeader.ALIGNMENT_BYTES);
        at <= last;
        at += EntryHeader.ALIGNMENT_BYTES) {
      if (countsAt(at)) {
        return accept(at);
      }
    }
    return false;
  }

  private boolean accept(long at) {
    offset = at;
    type = EntryHeader.type(window.memory(), window.index(at));
    lsn = EntryHeader.lsn(window.memory(), window.index(at));
    payloadBytes = EntryHeader.payloadBytes(window.memory(), window.index(at));
    endOffset = at + EntryHeader.entryBytes(payloadBytes);
    return true;
  }

  private boolean countsAt(long at) throws IOException {
    if (!window.cover(at, EntryHeader.BYTES)
        || !place.headerCounts(window.memory(), window.index(at), at)) {
      return false;
    }
    int payloadBytes = EntryHeader.payloadBytes(window.memory(), window.index(at));
    return window.cover(at, EntryHeader.BYTES + payloadBytes)
        && place.payloadCounts(window.memory(), window.index(at), payloadAt(at, payloadBytes));
  }

  private ByteBuffer payloadAt(long at, int payloadBytes) {
    return window.view(at + EntryHeader.BYTES, payloadBytes);
  }

  public EntryType type() {
    return type;
  }

  /** The entry's LSN; for a low-water mark, the mark. */
  public long lsn() {
    return lsn;
  }

  /** The log's durable LSN when the entry was written. */
  public long durableLsn() {
    return EntryHeader.durableLsn(window.memory(), window.index(offset));
  }

  public int payloadBytes() {
    return payloadBytes;
  }

  /** The entry's payload; valid until the cursor moves. */
  public ByteBuffer payload() {
    return payloadAt(offset, payloadBytes());
  }

  public long offset() {
    return offset;
  }

  /** End of the entry and its padding; before any entry, where the first one is expected. */
  public long endOffset() {
    return endOffset;
  }

  public long sizeBytes() {
    return window.sizeBytes();
  }

  @Override
  public void close() throws IOException {
    window.close();
  }

  static long alignUp(long offset, int alignment) {
    return (offset + alignment - 1) & -alignment;
  }
}
