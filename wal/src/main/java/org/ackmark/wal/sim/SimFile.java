package org.ackmark.wal.sim;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.locks.ReentrantLock;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.InvalidArgumentException;
import org.ackmark.wal.io.LogFile;

/**
 * An open handle to a simulated file or directory. A directory handle supports only sync. Validates
 * arguments as the kernel does. Thread-safe.
 */
final class SimFile implements LogFile {
  private final Volume volume;
  private final Link link;
  private final Inode inode;
  private final FileMethod method;
  private final long mappedBytes; // size of the mapping; MAX_VALUE without one
  private final ReentrantLock msync = new ReentrantLock();
  private boolean closed; // guarded by this, as is all below
  private long dirtyFrom = Long.MAX_VALUE; // the range changed since the last msync began
  private long dirtyTo;

  SimFile(Volume volume, Link link, FileMethod method) throws IOException {
    this.volume = volume;
    this.link = link;
    this.inode = link.inode();
    this.method = method;
    this.mappedBytes = method == FileMethod.MAPPED ? volume.sizeBytes(inode) : Long.MAX_VALUE;
  }

  @Override
  public void write(MemorySegment source, long sourceOffset, long lengthBytes, long fileOffset)
      throws IOException {
    checkRange(source, lengthBytes, fileOffset);
    MemorySegment bytes = source.asSlice(sourceOffset, lengthBytes);
    if (method.direct()) {
      checkAligned("address", bytes.address());
      checkAligned("lengthBytes", lengthBytes);
      checkAligned("fileOffset", fileOffset);
    }
    checkMapped(fileOffset + lengthBytes);
    if (lengthBytes > 0) {
      Operation operation = enter(Operation.Kind.WRITE, fileOffset, lengthBytes);
      volume.write(operation, inode, bytes.toArray(ValueLayout.JAVA_BYTE));
      touch(fileOffset, fileOffset + lengthBytes);
    }
  }

  private synchronized void touch(long from, long to) {
    dirtyFrom = Math.min(dirtyFrom, from);
    dirtyTo = Math.max(dirtyTo, to);
  }

  @Override
  public long read(MemorySegment target, long targetOffset, long lengthBytes, long fileOffset)
      throws IOException {
    checkRange(target, lengthBytes, fileOffset);
    MemorySegment bytes = target.asSlice(targetOffset, lengthBytes);
    return volume.read(enter(Operation.Kind.READ, fileOffset, lengthBytes), inode, bytes, 0);
  }

  @Override
  public void sync() throws IOException {
    checkOpen();
    volume.gate.checkAlive();
    if (inode.isDirectory()) {
      volume.syncDirectory(
          volume.gate.enter(Operation.Kind.SYNC_DIRECTORY, link.name(), null, 0, 0), link);
    } else if (method == FileMethod.MAPPED) {
      syncMapping();
    } else if (!method.syncsOnWrite()) {
      volume.sync(enter(Operation.Kind.SYNC, 0, 0), inode);
    }
  }

  /** Syncs a range of the file; see {@link SimDisk#sync(LogFile, long, long)}. */
  void sync(long offset, long lengthBytes) throws IOException {
    checkIsFile();
    volume.sync(enter(Operation.Kind.SYNC, offset, lengthBytes), inode);
  }

  boolean isOn(Volume other) {
    return volume == other;
  }

  /** One call at a time: a second sync must not return before the first has flushed its pages. */
  private void syncMapping() throws IOException {
    msync.lock();
    try {
      long from;
      long to;
      synchronized (this) {
        from = dirtyFrom & -Inode.BLOCK_BYTES;
        to = dirtyTo;
        dirtyFrom = Long.MAX_VALUE;
        dirtyTo = 0;
      }
      if (to > from) {
        volume.sync(enter(Operation.Kind.SYNC, from, to - from), inode);
      }
    } finally {
      msync.unlock();
    }
  }

  @Override
  public long sizeBytes() throws IOException {
    checkOpen();
    return volume.sizeBytes(inode);
  }

  @Override
  public void resize(long sizeBytes) throws IOException {
    volume.resize(enterResize(sizeBytes), inode);
  }

  @Override
  public void reserve(long sizeBytes) throws IOException {
    volume.reserve(enterResize(sizeBytes), inode);
  }

  private Operation enterResize(long sizeBytes) throws IOException {
    checkIsFile();
    if (method == FileMethod.MAPPED) {
      throw new IOException("resize " + this + ": a mapped file can't be resized");
    }
    if (sizeBytes < 0) {
      throw new InvalidArgumentException("resize " + this + ": sizeBytes=" + sizeBytes);
    }
    return enter(Operation.Kind.RESIZE, 0, sizeBytes);
  }

  /** Closes the handle, also after a crash. Makes nothing durable and loses nothing. */
  @Override
  public synchronized void close() {
    if (!closed) {
      closed = true;
      volume.closed(inode);
    }
  }

  private Operation enter(Operation.Kind kind, long offset, long lengthBytes) throws IOException {
    return volume.gate.enter(kind, link.name(), method, offset, lengthBytes);
  }

  private synchronized void checkOpen() throws ClosedChannelException {
    if (closed) {
      throw new ClosedChannelException();
    }
  }

  private void checkIsFile() throws IOException {
    checkOpen();
    if (inode.isDirectory()) {
      throw new IOException(this + ": Is a directory");
    }
  }

  private void checkRange(MemorySegment memory, long lengthBytes, long fileOffset)
      throws IOException {
    checkIsFile();
    if (!memory.isNative()) {
      throw new IllegalArgumentException("memory=" + memory + ": file I/O requires native memory");
    }
    if (lengthBytes < 0 || fileOffset < 0) {
      throw new InvalidArgumentException(
          this + ": lengthBytes=" + lengthBytes + " fileOffset=" + fileOffset);
    }
  }

  private void checkMapped(long end) throws IOException {
    if (method == FileMethod.MAPPED && end > Math.min(mappedBytes, sizeBytes())) {
      throw new IOException("store " + this + ": end=" + end + " mappedBytes=" + mappedBytes);
    }
  }

  private void checkAligned(String what, long value) throws InvalidArgumentException {
    if (value % Inode.BLOCK_BYTES != 0) {
      throw new InvalidArgumentException(
          "write " + this + ": " + what + "=" + value + " is misaligned (method=" + method + ")");
    }
  }

  @Override
  public String toString() {
    return volume.label + "/" + link.name();
  }
}
