package org.ackmark.bench.machine;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Supplies incompressible benchmark payloads as successive slices of a shared 16 MiB pool of random
 * bytes. Repeating one record would favour file systems, devices and logs that compress data.
 * Generating new random bytes for each record would take as long as a fast commit. Not thread-safe;
 * use one instance per writer.
 */
public final class RandomBytes {
  /** The number of bytes after which the slices repeat. */
  public static final int POOL_BYTES = 16 << 20;

  private static final int ALIGNMENT_BYTES = 4096; // of memory for direct writes
  private static final int CHUNK_BYTES = 4096;

  /** Multiples of the golden ratio spread any number of writers evenly over the pool. */
  private static final double SPREAD = 0.6180339887498949;

  private static final MemorySegment SHARED = random(POOL_BYTES);
  private static final AtomicLong WRITERS = new AtomicLong();

  private final MemorySegment pool;
  private final ByteBuffer view;
  private final int sizeBytes;
  private final int slices;
  private int slice;

  /** Creates slices of one size. Those of whole blocks are aligned for direct writes. */
  public RandomBytes(int sizeBytes) {
    if (sizeBytes < 1) {
      throw new IllegalArgumentException("sizeBytes=" + sizeBytes);
    }
    this.pool = sizeBytes <= POOL_BYTES ? SHARED : random(sizeBytes);
    this.view = pool.asByteBuffer();
    this.sizeBytes = sizeBytes;
    this.slices = view.capacity() / sizeBytes;
    this.slice = (int) (WRITERS.getAndIncrement() * SPREAD % 1 * slices);
  }

  /**
   * Returns a buffer with the next slice between its position and its limit. Allocates nothing:
   * each call moves the same buffer. The caller must not change the bytes.
   */
  public ByteBuffer next() {
    int offset = nextOffset();
    return view.limit(offset + sizeBytes).position(offset);
  }

  /** Returns the next slice as native memory. The caller must not change the bytes. */
  public MemorySegment nextSegment() {
    return pool.asSlice(nextOffset(), sizeBytes);
  }

  // A branch here would be taken so rarely that the JIT compiler discards the caller's code for it.
  private int nextOffset() {
    slice = (slice + 1) % slices;
    return slice * sizeBytes;
  }

  private static MemorySegment random(int sizeBytes) {
    MemorySegment pool = Arena.ofAuto().allocate(sizeBytes, ALIGNMENT_BYTES);
    SplittableRandom random = new SplittableRandom(sizeBytes);
    byte[] chunk = new byte[CHUNK_BYTES];
    for (ByteBuffer rest = pool.asByteBuffer(); rest.hasRemaining(); ) {
      random.nextBytes(chunk);
      rest.put(chunk, 0, Math.min(chunk.length, rest.remaining()));
    }
    return pool;
  }
}
