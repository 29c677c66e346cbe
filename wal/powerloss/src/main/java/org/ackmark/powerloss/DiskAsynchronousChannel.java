package org.ackmark.powerloss;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.CompletionHandler;
import java.nio.channels.FileLock;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/**
 * The asynchronous file channel of the simulated file system. Reads and writes run on an executor,
 * as in the JDK on Linux. {@link #force} does not wait for pending writes, so it makes only
 * completed writes durable.
 */
final class DiskAsynchronousChannel extends AsynchronousFileChannel {
  private final OpenFile file;
  private final Executor executor;
  private volatile boolean open = true;

  /**
   * Without an executor, each task gets its own thread, so that a check's I/O never queues behind
   * the code under test.
   */
  DiskAsynchronousChannel(OpenFile file, Executor executor) {
    this.file = file;
    this.executor = executor == null ? Thread::startVirtualThread : executor;
  }

  private <T> T call(PowerLossFileSystem.Call<T> call) throws IOException {
    return file.fileSystem()
        .call(disk -> {
          if (!open) {
            throw new ClosedChannelException();
          }
          return call.run(disk);
        });
  }

  private <T, A> void start(
      PowerLossFileSystem.Call<T> call, A attachment, CompletionHandler<T, ? super A> handler) {
    Objects.requireNonNull(handler, "handler");
    executor.execute(() -> {
      T result;
      try {
        result = call(call);
      } catch (IOException | RuntimeException e) {
        handler.failed(e, attachment);
        return;
      }
      handler.completed(result, attachment);
    });
  }

  private <T> Future<T> start(PowerLossFileSystem.Call<T> call) {
    FutureTask<T> task = new FutureTask<>(() -> call(call));
    executor.execute(task);
    return task;
  }

  @Override
  public <A> void read(
      ByteBuffer target, long from, A attachment, CompletionHandler<Integer, ? super A> handler) {
    start(reading(target, from), attachment, handler);
  }

  @Override
  public Future<Integer> read(ByteBuffer target, long from) {
    return start(reading(target, from));
  }

  private PowerLossFileSystem.Call<Integer> reading(ByteBuffer target, long from) {
    OpenFile.checkNotNegative("position", from);
    file.checkReadable();
    OpenFile.checkNotReadOnly(target);
    return disk -> file.read(target, from);
  }

  @Override
  public <A> void write(
      ByteBuffer source, long to, A attachment, CompletionHandler<Integer, ? super A> handler) {
    start(writing(source, to), attachment, handler);
  }

  @Override
  public Future<Integer> write(ByteBuffer source, long to) {
    return start(writing(source, to));
  }

  private PowerLossFileSystem.Call<Integer> writing(ByteBuffer source, long to) {
    OpenFile.checkNotNegative("position", to);
    file.checkWritable();
    List<ByteBuffer> sources = List.of(source);
    return disk -> (int) file.write(sources, to);
  }

  @Override
  public long size() throws IOException {
    return call(disk -> file.sizeBytes());
  }

  @Override
  public AsynchronousFileChannel truncate(long size) throws IOException {
    OpenFile.checkNotNegative("size", size);
    file.checkWritable();
    return call(disk -> {
      file.truncate(size);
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
  public <A> void lock(
      long from,
      long size,
      boolean shared,
      A attachment,
      CompletionHandler<FileLock, ? super A> handler) {
    Objects.requireNonNull(handler, "handler");
    start(locking(from, size, shared), attachment, handler);
  }

  @Override
  public Future<FileLock> lock(long from, long size, boolean shared) {
    return start(locking(from, size, shared));
  }

  /** Takes the lock at once, because an overlap is thrown to the caller. */
  private PowerLossFileSystem.Call<FileLock> locking(long from, long size, boolean shared) {
    try {
      FileLock lock = tryLock(from, size, shared);
      return disk -> lock;
    } catch (IOException e) {
      return disk -> {
        throw e;
      };
    }
  }

  @Override
  public FileLock tryLock(long from, long size, boolean shared) throws IOException {
    file.checkLockable(shared);
    return call(disk -> file.lock(this, from, size, shared));
  }

  @Override
  public boolean isOpen() {
    return open;
  }

  /** Waits for the operation in progress, as the JDK does. */
  @Override
  public void close() throws IOException {
    synchronized (file.fileSystem().disk()) {
      open = false;
      file.close(this);
    }
  }
}
