package org.ackmark.bench.machine.probe;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.SplittableRandom;
import org.ackmark.bench.machine.RandomBytes;
import org.ackmark.wal.io.LogFile;

/**
 * Generates the data that the disk probe writes. The data is incompressible and every 4 KiB block
 * is unique, so neither compression nor deduplication can reduce the I/O. Not thread-safe.
 *
 * <p>Writes cycle through a private buffer filled from {@link RandomBytes}. To make the blocks
 * unique, a few bytes of each block are changed before each write. The buffer is not refilled,
 * because the time to do so would inflate the measured disk latency.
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
