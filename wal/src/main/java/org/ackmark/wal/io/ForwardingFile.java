package org.ackmark.wal.io;

import java.io.IOException;
import java.lang.foreign.MemorySegment;

/** A {@link LogFile} that delegates every call to another file. Thread-safe if the delegate is. */
public class ForwardingFile implements LogFile {
  private final LogFile below;

  /** Creates a file that passes calls to {@code below}. */
  protected ForwardingFile(LogFile below) {
    this.below = below;
  }

  @Override
  public void write(MemorySegment source, long sourceOffset, long lengthBytes, long fileOffset)
      throws IOException {
    below.write(source, sourceOffset, lengthBytes, fileOffset);
  }

  @Override
  public long read(MemorySegment target, long targetOffset, long lengthBytes, long fileOffset)
      throws IOException {
    return below.read(target, targetOffset, lengthBytes, fileOffset);
  }

  @Override
  public void sync() throws IOException {
    below.sync();
  }

  @Override
  public long sizeBytes() throws IOException {
    return below.sizeBytes();
  }

  @Override
  public void resize(long sizeBytes) throws IOException {
    below.resize(sizeBytes);
  }

  @Override
  public void reserve(long sizeBytes) throws IOException {
    below.reserve(sizeBytes);
  }

  @Override
  public boolean extendWithDeviceZeros(long sizeBytes) throws IOException {
    return below.extendWithDeviceZeros(sizeBytes);
  }

  @Override
  public void evict() throws IOException {
    below.evict();
  }

  @Override
  public void close() throws IOException {
    below.close();
  }
}
