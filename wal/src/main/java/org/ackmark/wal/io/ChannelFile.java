package org.ackmark.wal.io;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A file that is accessed through the JDK's channels, for systems without {@link ForeignFunctions}.
 * It is slower than {@link PosixFile}, because each write is copied. Thread-safe.
 *
 * <p>A sync calls the channel's {@code force} method. On Linux, that method uses {@code fdatasync}
 * or {@code fsync}. On macOS, it uses {@code F_FULLFSYNC}, which also flushes the device's cache
 * (see macosx/native/libnio/ch/FileDispatcherImpl.c of the JDK).
 *
 * <p>This class uses an {@code AsynchronousFileChannel}, because an ordinary {@code FileChannel} is
 * closed when a thread that uses it is interrupted. The I/O nevertheless runs synchronously on the
 * calling thread.
 */
record ChannelFile(Path path, FileMethod method, AsynchronousFileChannel channel)
    implements LogFile {
  private static final int CHUNK_BYTES = 1 << 20;

  private static final ExecutorService CALLING_THREAD =
      new ThreadPoolExecutor(0, 1, 0, TimeUnit.SECONDS, new SynchronousQueue<>()) {
        @Override
        public void execute(Runnable task) {
          task.run();
        }
      };

  /** Throws {@link InvalidArgumentException} when a channel can't provide {@code method}. */
  static ChannelFile open(Path path, FileMethod method, boolean create) throws IOException {
    if (method.missing().isPresent()) {
      throw new InvalidArgumentException(
          "open " + path + ": method=" + method + ": " + method.missing().get());
    }
    Set<OpenOption> options = Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE);
    Set<OpenOption> creating =
        Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW);
    return new ChannelFile(path, method, channel(path, create ? creating : options));
  }

  static void syncDirectory(Path directory) throws IOException {
    try (AsynchronousFileChannel channel = channel(directory, Set.of(StandardOpenOption.READ))) {
      channel.force(true);
    }
  }

  private static AsynchronousFileChannel channel(Path path, Set<OpenOption> options)
      throws IOException {
    return AsynchronousFileChannel.open(path, options, CALLING_THREAD);
  }

  @Override
  public void write(MemorySegment source, long sourceOffset, long lengthBytes, long fileOffset)
      throws IOException {
    for (long done = 0; done < lengthBytes; done += CHUNK_BYTES) {
      int chunkBytes = (int) Math.min(CHUNK_BYTES, lengthBytes - done);
      ByteBuffer chunk = ByteBuffer.allocate(chunkBytes);
      MemorySegment.copy(source, sourceOffset + done, MemorySegment.ofBuffer(chunk), 0, chunkBytes);
      write(chunk, fileOffset + done);
    }
  }

  private void write(ByteBuffer chunk, long fileOffset) throws IOException {
    while (chunk.hasRemaining()) {
      ended(channel.write(chunk, fileOffset + chunk.position()), "write", chunk.remaining());
    }
  }

  @Override
  public long read(MemorySegment target, long targetOffset, long lengthBytes, long fileOffset)
      throws IOException {
    ByteBuffer chunk = ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, lengthBytes));
    long done = 0;
    while (done < lengthBytes) {
      chunk.clear().limit((int) Math.min(chunk.capacity(), lengthBytes - done));
      int bytes = ended(channel.read(chunk, fileOffset + done), "read", 0);
      if (bytes <= 0) {
        break;
      }
      MemorySegment.copy(
          MemorySegment.ofBuffer(chunk.flip()), 0, target, targetOffset + done, bytes);
      done += bytes;
    }
    return done;
  }

  /** Returns the result of an operation, which has ended because it ran on this thread. */
  private int ended(Future<Integer> operation, String call, int neededBytes) throws IOException {
    try {
      return operation.get();
    } catch (InterruptedException e) {
      throw new IllegalStateException("a file operation did not complete on the calling thread", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof ClosedChannelException) {
        throw new ClosedChannelException();
      }
      String message = call + " " + path + ": " + e.getCause().getMessage();
      throw isFull(neededBytes)
          ? new NoSpaceException(message)
          : new IOException(message, e.getCause());
    }
  }

  /** Checks for a full device, which the channel reports only as text in the locale's language. */
  private boolean isFull(int neededBytes) {
    try {
      return Files.getFileStore(path).getUsableSpace() < neededBytes;
    } catch (IOException e) {
      return false; // unknown, as where / is no mount point; the caller reports the first failure
    }
  }

  @Override
  public void sync() throws IOException {
    channel.force(method == FileMethod.FSYNC);
  }

  @Override
  public long sizeBytes() throws IOException {
    return channel.size();
  }

  @Override
  public void resize(long sizeBytes) throws IOException {
    if (sizeBytes > channel.size()) {
      write(ByteBuffer.allocate(1), sizeBytes - 1); // truncate can't extend a file
    } else {
      channel.truncate(sizeBytes);
    }
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }

  @Override
  public String toString() {
    return path.toString();
  }
}
