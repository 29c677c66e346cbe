package org.ackmark.bench.machine.device;

import java.io.IOException;
import java.nio.ByteBuffer;

/** A disk with a volatile cache, whose writes can be made to fail. */
class VolatileImage implements BlockImage {
  private final PagedImage cached;
  private PagedImage durable;
  private IOException writeFailure;
  private IOException flushFailure;

  VolatileImage(PagedImage contents) {
    cached = contents.copy();
    durable = contents.copy();
  }

  /** Returns the contents after a power cut at this moment. */
  synchronized PagedImage afterPowerCut() {
    return durable.copy();
  }

  /** Returns the contents with all writes so far, flushed or not. */
  PagedImage written() {
    return cached.copy();
  }

  /** Makes each later write throw this exception; null lets writes succeed. */
  synchronized void failWrites(IOException failure) {
    writeFailure = failure;
  }

  synchronized void failFlushes(IOException failure) {
    flushFailure = failure;
  }

  @Override
  public long sizeBytes() {
    return cached.sizeBytes();
  }

  @Override
  public void read(long offset, ByteBuffer target) {
    cached.read(offset, target);
  }

  @Override
  public synchronized void write(long offset, ByteBuffer source) throws IOException {
    if (writeFailure != null) {
      throw writeFailure;
    }
    cached.write(offset, source);
  }

  @Override
  public synchronized void flush() throws IOException {
    if (flushFailure != null) {
      throw flushFailure;
    }
    durable = cached.copy();
  }

  @Override
  public void zero(long offset, long lengthBytes) {
    cached.zero(offset, lengthBytes);
  }
}
