package org.ackmark.bench.measure;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import org.ackmark.bench.machine.PageCache;
import org.ackmark.bench.machine.RandomBytes;
import org.ackmark.bench.scenario.BackgroundIo;

/**
 * The file that {@link BackgroundWriter} writes, burst by burst, in a directory of its own. Calls
 * block on disk I/O. Not thread-safe.
 */
final class BackgroundFile implements Closeable {
  private static final int FILL_BYTES = 1 << 20;

  private final BackgroundIo io;
  private final Path data;
  private final Path next; // becomes the data at the end of its burst
  private final long fileBytes;
  private final RandomBytes chunks;
  private final ByteBuffer readBuffer;
  private FileChannel input; // null between bursts, like the next field
  private FileChannel output;
  private long offset;
  private long unsyncedBytes;
  private long dirtyBytes;
  private boolean cached;

  /** A burst continues where the last one ended, unless the file has just the size of a burst. */
  BackgroundFile(BackgroundIo io, Path folder, long fileBytes) {
    this.io = io;
    this.data = folder.resolve("data");
    this.next = folder.resolve("next");
    this.fileBytes = fileBytes;
    this.chunks = new RandomBytes((int) io.writeBytes());
    this.readBuffer = ByteBuffer.allocateDirect(io.reads() ? (int) io.writeBytes() : 0);
  }

  /**
   * Writes the file that the first burst reads or overwrites, unless an earlier writer has left it.
   */
  void prepare() throws IOException {
    Files.deleteIfExists(next);
    if (!Files.exists(data) || Files.size(data) != fileBytes) {
      Files.deleteIfExists(data);
      RandomBytes fill = new RandomBytes(FILL_BYTES);
      try (FileChannel file =
          FileChannel.open(data, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        for (long at = 0; at < fileBytes; at += FILL_BYTES) {
          write(file, fill.next(), Math.min(FILL_BYTES, fileBytes - at), at);
        }
        file.force(true);
      }
    }
    evictInput();
  }

  private static void write(FileChannel file, ByteBuffer chunk, long bytes, long at)
      throws IOException {
    chunk.limit(chunk.position() + (int) bytes);
    while (chunk.hasRemaining()) {
      file.write(chunk, at + bytes - chunk.remaining());
    }
  }

  private void evictInput() throws IOException {
    cached |= io.reads() && !PageCache.evict(data.getParent());
  }

  /** Returns whether reads may have been served from memory. */
  boolean readsWereCached() {
    return cached;
  }

  /**
   * Reads and writes the next bytes of a burst, at most one write's worth. Returns the bytes read.
   */
  long step(long bytes) throws IOException {
    Path target = io.newFile() ? next : data;
    if (output == null) {
      input = io.reads() ? FileChannel.open(data) : null;
      output = FileChannel.open(target, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }
    long readBytes = input == null ? 0 : input.read(readBuffer.clear().limit((int) bytes), offset);
    write(output, chunks.next(), bytes, offset);
    offset = offset + bytes >= fileBytes ? 0 : offset + bytes;
    unsyncedBytes += bytes;
    dirtyBytes += bytes;
    if (io.syncBytes() > 0 && unsyncedBytes >= io.syncBytes()) {
      sync(false);
    } else if (io.writeBackBytes() > 0 && dirtyBytes >= io.writeBackBytes()) {
      PageCache.startWriteBack(target);
      dirtyBytes = 0;
    }
    return Math.max(0, readBytes);
  }

  private void sync(boolean metadata) throws IOException {
    output.force(metadata);
    unsyncedBytes = 0;
    dirtyBytes = 0;
  }

  /** Makes a burst durable. A new file replaces the old one if it is whole. */
  void endBurst(boolean metadata) throws IOException {
    if (output != null) {
      sync(metadata);
      close();
      if (io.newFile() && offset == 0) {
        Files.move(next, data, StandardCopyOption.ATOMIC_MOVE);
      }
      evictInput();
    }
  }

  /** Lets the next burst begin at the start of the file, even if the last one was stopped. */
  void rewind() {
    offset = 0;
  }

  @Override
  public void close() throws IOException {
    try (FileChannel _ = input;
        FileChannel _ = output) {
      input = null;
      output = null;
    }
  }
}
