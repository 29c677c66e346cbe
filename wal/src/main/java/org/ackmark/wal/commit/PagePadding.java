package org.ackmark.wal.commit;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.segment.SegmentWriter;

/**
 * Writes entries so that the kernel need not read the segment first. A write that covers only a
 * part of a page must read the rest from the device, unless the page is cached, and a recycled
 * segment may have left the cache long ago. So the first write to a page fills it up with zeros,
 * which the next entries overwrite. InnoDB does the same ({@code innodb_log_write_ahead_size}).
 *
 * <p>The zeros replace only bytes behind the log's end, and a sync writes that page in any case.
 * The caller must hold the log's I/O lock.
 */
final class PagePadding {
  /** Copying this much takes as long as a second system call. */
  private static final int MAX_COPIED_BYTES = 128 << 10;

  /** Where each write syncs, a second one costs more than any copy, and even than the read. */
  private static final int MAX_COPIED_SYNCED_BYTES = 1 << 20;

  static {
    // The first short copy initialises a class of the JDK, and may come after hours. If the heap
    // were full then, that class would stay unusable, and fail every log of this JVM.
    MemorySegment.ofArray(new long[1]).copyFrom(MemorySegment.ofArray(new long[1]));
  }

  private final int pageBytes; // 1 where nothing is padded
  private final boolean syncsOnWrite;
  private final int maxCopiedBytes;
  private final MemorySegment zeroPage;
  private MemorySegment scratch; // null where nothing is padded, and once it is freed

  PagePadding(WalOptions options, int blockBytes) {
    FileMethod method = options.variant().fileMethod();
    boolean pads =
        !method.direct()
            && method != FileMethod.MAPPED
            && options.preallocation() != Preallocation.APPEND
            && options.preallocation() != Preallocation.SPARSE;
    this.pageBytes = pads ? blockBytes : 1;
    this.syncsOnWrite = method.syncsOnWrite();
    this.maxCopiedBytes =
        Math.max(blockBytes, syncsOnWrite ? MAX_COPIED_SYNCED_BYTES : MAX_COPIED_BYTES);
    this.zeroPage = MemorySegment.ofArray(new byte[pageBytes]);
    this.scratch =
        pads ? MemorySegment.ofBuffer(ByteBuffer.allocateDirect(maxCopiedBytes + pageBytes)) : null;
  }

  /** Writes at the segment's position, which does not move. Returns the number of write calls. */
  int write(SegmentWriter segment, MemorySegment source, long offset, int bytes)
      throws IOException {
    long position = segment.position();
    int inLastPage = (int) ((position + bytes) & (pageBytes - 1));
    boolean beginsPage = inLastPage > 0 && inLastPage <= bytes;
    if (!beginsPage || (syncsOnWrite && bytes > maxCopiedBytes)) {
      segment.file().write(source, offset, bytes, position);
      return 1;
    }
    int uncopied = bytes > maxCopiedBytes ? bytes - inLastPage : 0;
    if (uncopied > 0) {
      segment.file().write(source, offset, uncopied, position);
    }
    int copied = bytes - uncopied;
    long zeros = Math.min(pageBytes - inLastPage, segment.roomBytes() - bytes);
    MemorySegment.copy(source, offset + uncopied, scratch, 0, copied);
    MemorySegment.copy(zeroPage, 0, scratch, copied, zeros);
    segment.file().write(scratch, 0, copied + zeros, position + uncopied);
    return uncopied > 0 ? 2 : 1;
  }

  void free() {
    scratch = null;
  }
}
