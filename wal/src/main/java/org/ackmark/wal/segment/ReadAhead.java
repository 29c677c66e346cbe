package org.ackmark.wal.segment;

import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.thread.Joining;

/**
 * Reads a file from an offset to its end on its own thread, a few chunks ahead of the caller, so
 * that a log is read and checked in parallel. One thread at a time may take chunks. Uses about 2.6
 * MB.
 *
 * <p>The two threads wait for each other by spinning first and then sleeping briefly, instead of
 * waking each other. Waking a thread would take about half as long as processing a chunk.
 */
final class ReadAhead implements Closeable {
  /** Space before the chunk's bytes, for the rest of the previous chunk. */
  static final int HEADROOM_BYTES = 64 << 10;

  static final int CHUNK_BYTES = 256 << 10;

  private static final int CHUNKS = 8;
  private static final long SPIN_NS = 50_000;
  private static final long MAX_SLEEP_NS = 100_000;

  /** Bytes that were read; they begin at {@link #HEADROOM_BYTES} of the memory. */
  record Chunk(MemorySegment memory, long fileOffset, long bytes) {}

  private final LogFile file;
  private final long fromOffset;
  private final long toOffset;
  private final ReadBuffers buffers;
  private final MemorySegment[] memories = new MemorySegment[CHUNKS];
  private final Chunk[] chunks = new Chunk[CHUNKS];
  private final Thread thread;

  private volatile long readCount;
  private volatile long releasedCount;
  private volatile boolean closed;
  private volatile Throwable failure;
  private long takenCount; // used by the thread that takes chunks

  ReadAhead(LogFile file, long fromOffset, long toOffset, ReadBuffers buffers) {
    this.buffers = buffers;
    this.file = file;
    this.fromOffset = fromOffset;
    this.toOffset = toOffset;
    for (int i = 0; i < CHUNKS; i++) {
      memories[i] = buffers.take(HEADROOM_BYTES + CHUNK_BYTES);
    }
    thread = Thread.ofPlatform().daemon().name("ackmark-read-ahead").start(this::work);
  }

  private void work() {
    try {
      long offset = fromOffset;
      for (long n = 0; offset < toOffset; n++) {
        long next = n;
        await(() -> closed || next - releasedCount < CHUNKS);
        if (closed) {
          return;
        }
        MemorySegment memory = memories[(int) (n % CHUNKS)];
        long wanted = Math.min(CHUNK_BYTES, toOffset - offset);
        long bytes = file.read(memory, HEADROOM_BYTES, wanted, offset);
        if (bytes == 0) {
          throw new IOException("the file was truncated to bytes=" + offset + " while it was read");
        }
        chunks[(int) (n % CHUNKS)] = new Chunk(memory, offset, bytes);
        offset += bytes;
        readCount = n + 1;
      }
    } catch (Throwable e) {
      failure = e;
    }
  }

  /** Returns the next chunk; the previous one stays valid until {@link #release}. */
  Chunk take() throws IOException {
    await(() -> readCount > takenCount || failure != null);
    if (readCount == takenCount) {
      throw failure instanceof IOException e ? e : new IOException(failure);
    }
    return chunks[(int) (takenCount++ % CHUNKS)];
  }

  void release() {
    releasedCount = takenCount - 1;
  }

  private static void await(BooleanSupplier condition) {
    long startNs = System.nanoTime();
    long sleepNs = SPIN_NS;
    boolean interrupted = false;
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - startNs < SPIN_NS) {
        Thread.onSpinWait();
      } else {
        interrupted |= Thread.interrupted(); // otherwise it would not sleep
        LockSupport.parkNanos(sleepNs);
        sleepNs = Math.min(2 * sleepNs, MAX_SLEEP_NS);
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Ends the reading and gives up all chunks; the file can be closed afterwards. Call it once. */
  @Override
  public void close() {
    closed = true;
    Joining.uninterruptibly(thread);
    for (MemorySegment memory : memories) {
      buffers.give(memory);
    }
  }
}
