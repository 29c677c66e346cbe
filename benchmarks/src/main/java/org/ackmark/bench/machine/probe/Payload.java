package org.ackmark.bench.machine.probe;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.SplittableRandom;
import org.ackmark.bench.machine.RandomBytes;
import org.ackmark.wal.io.LogFile;

/**
 * The bytes that a probe writes. They do not compress, and no two blocks of 4 KiB are equal, so
 * deduplication saves nothing either. For one thread.
 *
 * <p>Writes go round a private copy of {@link RandomBytes}, in which each changes only a few bytes:
 * the time to fill a buffer would count as the disk's.
 */
final class Payload {
  /** Twice what btrfs, and by default ZFS, compress at a time. */
  private static final int RING_BYTES = 256 << 10;

  private static final int BLOCK_BYTES = 4096; // also the alignment of memory for direct writes

  /** Each block of the file gets a whole stamp, wherever a write begins. */
  private static final int STAMP_EVERY_BYTES = BLOCK_BYTES / 2;

  private final SplittableRandom stamps = new SplittableRandom();
  private final MemorySegment bytes;
  private long offset;

  Payload(int maxWriteBytes) {
    long blocks = Math.ceilDiv((long) RING_BYTES + maxWriteBytes, BLOCK_BYTES);
    bytes = Arena.ofAuto().allocate(blocks * BLOCK_BYTES, BLOCK_BYTES);
    RandomBytes source = new RandomBytes(BLOCK_BYTES);
    for (long block = 0; block < blocks; block++) {
      MemorySegment.copy(source.nextSegment(), 0, bytes, block * BLOCK_BYTES, BLOCK_BYTES);
    }
  }

  /** Writes the next bytes to a file, with one call. */
  void write(LogFile file, long lengthBytes, long fileOffset) throws IOException {
    long end = offset + lengthBytes;
    for (long at = offset; at + Long.BYTES <= end; at += STAMP_EVERY_BYTES) {
      bytes.set(ValueLayout.JAVA_LONG_UNALIGNED, at, stamps.nextLong());
    }
    file.write(bytes, offset, lengthBytes, fileOffset);
    offset = end < RING_BYTES ? end : 0;
  }
}
