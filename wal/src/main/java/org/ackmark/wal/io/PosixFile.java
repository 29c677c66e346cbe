package org.ackmark.wal.io;

import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.ref.Reference;
import java.nio.channels.ClosedChannelException;

/** A file that is accessed with {@code pwrite} and {@code pread}. Thread-safe. */
final class PosixFile implements LogFile {
  private final String path;
  private final FileMethod method;
  private final int fd;
  private final int readFd; // buffered, because a direct descriptor can't read at any offset
  private volatile boolean closed; // set once, guarded by this

  PosixFile(String path, FileMethod method, int creationFlags) throws IOException {
    this.path = path;
    this.method = method;
    this.fd = FileCalls.open(path, FileCalls.O_RDWR | creationFlags | flags(method));
    this.readFd = method.direct() ? openForReading() : fd;
  }

  private int openForReading() throws IOException {
    try {
      return FileCalls.open(path, FileCalls.O_RDONLY);
    } catch (IOException e) {
      try (Closeable _ = () -> FileCalls.close(fd, path)) {
        throw e;
      }
    }
  }

  private static int flags(FileMethod method) {
    return (method.direct() ? FileCalls.O_DIRECT : 0)
        | (method.syncsOnWrite() ? FileCalls.O_DSYNC : 0);
  }

  @Override
  public void write(MemorySegment source, long sourceOffset, long lengthBytes, long fileOffset)
      throws IOException {
    requireOpen();
    requireNative(source);
    try {
      FileCalls.pwrite(fd, source.address() + sourceOffset, lengthBytes, fileOffset, path);
    } finally {
      Reference.reachabilityFence(source);
    }
  }

  @Override
  public long read(MemorySegment target, long targetOffset, long lengthBytes, long fileOffset)
      throws IOException {
    requireOpen();
    requireNative(target);
    try {
      return FileCalls.pread(
          readFd, target.address() + targetOffset, lengthBytes, fileOffset, path);
    } finally {
      Reference.reachabilityFence(target);
    }
  }

  // The number of a closed descriptor may already belong to another file.
  private void requireOpen() throws ClosedChannelException {
    if (closed) {
      throw new ClosedChannelException();
    }
  }

  private static void requireNative(MemorySegment segment) {
    if (!segment.isNative()) {
      throw new IllegalArgumentException(
          "segment=" + segment + ": file I/O requires native memory");
    }
  }

  @Override
  public void sync() throws IOException {
    requireOpen();
    switch (method) {
      case FSYNC -> FileCalls.fsync(fd, path);
      case FDATASYNC, DIRECT -> FileCalls.fdatasync(fd, path);
      case DSYNC, DIRECT_DSYNC -> {}
      case MAPPED -> throw new IllegalStateException("method=" + method);
    }
  }

  @Override
  public long sizeBytes() throws IOException {
    requireOpen();
    return FileCalls.size(fd, path);
  }

  @Override
  public void resize(long sizeBytes) throws IOException {
    requireOpen();
    FileCalls.ftruncate(fd, sizeBytes, path);
  }

  @Override
  public void reserve(long sizeBytes) throws IOException {
    requireOpen();
    FileCalls.reserve(fd, sizeBytes, path);
  }

  @Override
  public boolean extendWithDeviceZeros(long sizeBytes) throws IOException {
    long presentBytes = sizeBytes();
    return sizeBytes <= presentBytes
        || FileCalls.writeZeroes(fd, presentBytes, sizeBytes - presentBytes, path);
  }

  @Override
  public void evict() throws IOException {
    requireOpen();
    FileCalls.evict(fd);
  }

  @Override
  public synchronized void close() throws IOException {
    if (closed) {
      return;
    }
    closed = true; // close(2) releases the descriptor even when it fails
    if (readFd != fd) {
      FileCalls.close(readFd, path);
    }
    FileCalls.close(fd, path);
  }

  @Override
  public String toString() {
    return path;
  }
}
