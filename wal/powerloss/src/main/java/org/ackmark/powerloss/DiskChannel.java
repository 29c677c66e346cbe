package org.ackmark.powerloss;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.Channel;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.FileLockInterruptionException;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * The file channel of the simulated file system, for a file or a directory. Behaves like the JDK's
 * channels on Linux, including on interrupt.
 */
final class DiskChannel extends FileChannel {
  private static final int CHUNK_BYTES = 1 << 16;
  private static final int FILE_TO_FILE_BYTES = 1 << 30;

  /** The most buffers that one writev(2) takes. */
  private static final int IOV_MAX = 1024;

  private final OpenFile file;
  private final boolean interruptible;
  private long position; // guarded by the file system's lock

  private DiskChannel(OpenFile file, boolean interruptible) {
    this.file = file;
    this.interruptible = interruptible;
  }

  static DiskChannel interruptible(OpenFile file) {
    return new DiskChannel(file, true);
  }

  /** Returns a channel that an interrupt does not close, as the JDK has below its streams. */
  static DiskChannel uninterruptible(OpenFile file) {
    return new DiskChannel(file, false);
  }

  /** Lets a blocked thread be interrupted, which closes the channel. */
  private <T> T call(PowerLossFileSystem.Call<T> call) throws IOException {
    checkOpen();
    if (!interruptible) {
      return file.fileSystem().call(call);
    }
    boolean completed = false;
    try {
      begin();
      checkOpen(); // begin() closes it if the thread is interrupted
      T result = file.fileSystem().call(call);
      completed = true;
      return result;
    } finally {
      end(completed);
    }
  }

  private void checkOpen() throws ClosedChannelException {
    if (!isOpen()) {
      throw new ClosedChannelException();
    }
  }

  private void checkReadable() throws ClosedChannelException {
    checkOpen();
    file.checkReadable();
  }

  private void checkWritable() throws ClosedChannelException {
    checkOpen();
    file.checkWritable();
  }

  @Override
  public int read(ByteBuffer target) throws IOException {
    checkReadable();
    return call(disk -> readOn(target));
  }

  private int readOn(ByteBuffer target) throws IOException {
    int n = file.read(target, position);
    position += Math.max(0, n);
    return n;
  }

  @Override
  public int read(ByteBuffer target, long from) throws IOException {
    OpenFile.checkNotNegative("position", from);
    checkReadable();
    return call(disk -> file.read(target, from));
  }

  @Override
  public long read(ByteBuffer[] targets, int offset, int length) throws IOException {
    Objects.checkFromIndexSize(offset, length, targets.length);
    checkReadable();
    return call(disk -> {
      long done = 0;
      for (int i = offset; i < offset + length; i++) {
        int n = readOn(targets[i]);
        if (n < 0) {
          return done == 0 ? -1 : done;
        }
        done += n;
      }
      return done;
    });
  }

  @Override
  public int write(ByteBuffer source) throws IOException {
    checkWritable();
    return call(disk -> (int) writeOn(List.of(source)));
  }

  private long writeOn(List<ByteBuffer> sources) throws IOException {
    long n = file.write(sources, position);
    position += n;
    return n;
  }

  @Override
  public int write(ByteBuffer source, long to) throws IOException {
    OpenFile.checkNotNegative("position", to);
    checkWritable();
    return call(disk -> (int) file.write(List.of(source), to));
  }

  @Override
  public long write(ByteBuffer[] sources, int offset, int length) throws IOException {
    Objects.checkFromIndexSize(offset, length, sources.length);
    checkWritable();
    List<ByteBuffer> taken =
        Arrays.stream(sources, offset, offset + length)
            .filter(ByteBuffer::hasRemaining)
            .limit(IOV_MAX)
            .toList();
    return call(disk -> writeOn(taken));
  }

  @Override
  public long position() throws IOException {
    return call(disk -> file.appends() ? file.sizeBytes() : position);
  }

  @Override
  public FileChannel position(long newPosition) throws IOException {
    checkOpen();
    OpenFile.checkNotNegative("position", newPosition);
    return call(disk -> {
      position = newPosition;
      return this;
    });
  }

  @Override
  public long size() throws IOException {
    return call(disk -> file.sizeBytes());
  }

  @Override
  public FileChannel truncate(long size) throws IOException {
    checkOpen();
    OpenFile.checkNotNegative("size", size);
    checkWritable();
    return call(disk -> {
      file.truncate(size);
      position = Math.min(position, size);
      return this;
    });
  }

  @Override
  public void force(boolean metaData) throws IOException {
    call(disk -> {
      file.sync();
      return disk;
    });
  }

  @Override
  public long transferTo(long from, long count, WritableByteChannel target) throws IOException {
    checkOpen();
    if (!target.isOpen()) {
      throw new ClosedChannelException();
    }
    checkReadable();
    if (target instanceof DiskChannel other) {
      other.checkWritable();
    }
    OpenFile.checkNotNegative("position", from);
    OpenFile.checkNotNegative("count", count);
    long wanted = Math.clamp(size() - from, 0, count);
    long done = 0;
    while (done < wanted) {
      ByteBuffer chunk = chunk(wanted - done, target);
      if (read(chunk, from + done) < 0) {
        break;
      }
      done += target.write(chunk.flip());
      if (chunk.hasRemaining()) {
        break;
      }
    }
    return done;
  }

  @Override
  public long transferFrom(ReadableByteChannel source, long to, long count) throws IOException {
    checkOpen();
    if (!source.isOpen()) {
      throw new ClosedChannelException();
    }
    if (source instanceof DiskChannel other) {
      other.checkReadable();
    }
    checkWritable();
    OpenFile.checkNotNegative("position", to);
    OpenFile.checkNotNegative("count", count);
    long done = 0;
    while (done < count) {
      long left =
          source instanceof DiskChannel other ? other.size() - other.position() : Long.MAX_VALUE;
      ByteBuffer chunk = chunk(Math.clamp(left, 0, count - done), source);
      if (source.read(chunk) <= 0) {
        break;
      }
      done += write(chunk.flip(), to + done);
    }
    return done;
  }

  /** Between files a transfer is one system call, so {@code DSYNC} does not order its parts. */
  private static ByteBuffer chunk(long count, Channel other) {
    int most = other instanceof DiskChannel ? FILE_TO_FILE_BYTES : CHUNK_BYTES;
    return ByteBuffer.allocate((int) Math.min(count, most));
  }

  @Override
  public MappedByteBuffer map(MapMode mode, long from, long size) {
    throw noMapping();
  }

  @Override
  public MemorySegment map(MapMode mode, long from, long size, Arena arena) {
    throw noMapping();
  }

  private static UnsupportedOperationException noMapping() {
    return new UnsupportedOperationException(
        "PowerLossFileSystem does not support memory-mapped files, because it can't track writes to"
            + " memory; make the code under test read and write through the channel");
  }

  @Override
  public FileLock lock(long from, long size, boolean shared) throws IOException {
    // Whoever could hold the region is in this process, so there is nobody to wait for.
    FileLock lock = tryLock(from, size, shared);
    try {
      return call(disk -> lock);
    } catch (ClosedByInterruptException e) {
      IOException interrupted = new FileLockInterruptionException();
      interrupted.initCause(e);
      throw interrupted;
    }
  }

  @Override
  public FileLock tryLock(long from, long size, boolean shared) throws IOException {
    checkOpen();
    file.checkLockable(shared);
    return file.fileSystem().call(disk -> file.lock(this, from, size, shared));
  }

  @Override
  protected void implCloseChannel() throws IOException {
    file.close(this);
  }
}
