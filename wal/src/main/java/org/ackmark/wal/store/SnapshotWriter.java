package org.ackmark.wal.store;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;
import org.ackmark.wal.io.LogFile;

/**
 * Writes the key-value store's state to a new snapshot file, chunk by chunk. Not thread-safe.
 * Blocks on disk I/O.
 *
 * <p>Writing a snapshot takes no lock that the store's writers need. However, the snapshot and the
 * log share a device, so log commits are delayed while the snapshot file is being synced. The file
 * is therefore synced in small portions, which keeps each delay independent of the size of the
 * store.
 */
final class SnapshotWriter implements AutoCloseable {
  /** A device of 100 MB/s writes this in 40 ms; a sync for each slice costs little more. */
  static final int SLICE_BYTES = 4 << 20;

  /** The slice beside commits that wait for syncs: a few of its groups. */
  private static final int MIN_SLICE_BYTES = 256 << 10;

  private static final int CHUNK_OVERHEAD_BYTES =
      SnapshotFormat.LENGTH_BYTES + SnapshotFormat.CRC_BYTES;

  private final Arena arena = Arena.ofConfined();
  private final CRC32C crc = new CRC32C();
  private final LogFile file;
  private final LongSupplier loggedBytes;
  private long loggedAtSync;
  private boolean busy;
  private long fileOffset;
  private long syncedBytes;
  private MemorySegment memory;
  private ByteBuffer chunk; // over memory

  private SnapshotWriter(LogFile file, LongSupplier loggedBytes) {
    this.loggedBytes = loggedBytes;
    this.loggedAtSync = loggedBytes.getAsLong();
    this.file = file;
    allocate(SnapshotFormat.CHUNK_BYTES);
  }

  /** The file is complete on return, but its end is not durable yet. */
  static void write(StoreState state, LogFile file) throws IOException {
    write(state, file, () -> 0);
  }

  /** Like {@link #write(StoreState, LogFile)}, beside a log that counts its synced bytes. */
  static void write(StoreState state, LogFile file, LongSupplier loggedBytes) throws IOException {
    try (SnapshotWriter writer = new SnapshotWriter(file, loggedBytes)) {
      writer.header(state);
      state.table().forEach(writer::entry);
      writer.endChunk();
      writer.startChunk();
      writer.flushWithCrc(); // the end: an empty chunk
    }
  }

  private void header(StoreState state) throws IOException {
    SnapshotFormat.putHeader(state.lsn(), state.table().size(), chunk);
    crc.update(chunk.flip());
    flush();
    startChunk();
  }

  private void entry(byte[] cell) throws IOException {
    int bytes = SnapshotFormat.entryBytes(cell);
    if (chunk.position() + bytes > SnapshotFormat.LENGTH_BYTES + SnapshotFormat.CHUNK_BYTES) {
      endChunk();
      if (chunk.capacity() < bytes + CHUNK_OVERHEAD_BYTES) {
        allocate(SnapshotFormat.MAX_CHUNK_BYTES);
      }
      startChunk();
    }
    SnapshotFormat.putEntry(cell, chunk);
  }

  private void startChunk() {
    chunk.clear().putInt(0); // its length, known at its end
  }

  private void endChunk() throws IOException {
    if (chunk.position() > SnapshotFormat.LENGTH_BYTES) {
      flushWithCrc();
    }
  }

  private void flushWithCrc() throws IOException {
    int end = chunk.position();
    chunk.putInt(0, end - SnapshotFormat.LENGTH_BYTES);
    crc.update(chunk.flip());
    chunk.limit(end + SnapshotFormat.CRC_BYTES);
    chunk.putInt((int) crc.getValue());
    flush();
  }

  /** Writes the buffer up to its position, and syncs the file when a slice is full. */
  private void flush() throws IOException {
    for (int done = 0; done < chunk.position(); ) {
      long logged = loggedBytes.getAsLong() - loggedAtSync;
      // The snapshot must outrun the log, or that would grow without a bound.
      long slice =
          busy || logged > 0 ? Math.clamp(2 * logged, MIN_SLICE_BYTES, SLICE_BYTES) : SLICE_BYTES;
      int bytes =
          Math.min(
              chunk.position() - done, slice < SLICE_BYTES ? MIN_SLICE_BYTES : Integer.MAX_VALUE);
      file.write(memory, done, bytes, fileOffset);
      done += bytes;
      fileOffset += bytes;
      if (fileOffset - syncedBytes >= slice) {
        file.sync();
        syncedBytes = fileOffset;
        loggedAtSync += logged;
        busy = logged > 0;
      }
    }
    chunk.clear();
  }

  private void allocate(int chunkBytes) {
    memory = arena.allocate((long) chunkBytes + CHUNK_OVERHEAD_BYTES);
    chunk = memory.asByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
  }

  @Override
  public void close() {
    arena.close();
  }
}
