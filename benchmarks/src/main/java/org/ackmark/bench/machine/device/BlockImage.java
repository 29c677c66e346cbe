package org.ackmark.bench.machine.device;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The backing store of an emulated block device. Crash tests implement this interface to record
 * writes and flushes, or to inject faults.
 *
 * <p>Methods are called concurrently. Offsets and lengths are multiples of 512 and lie within the
 * device. The kernel blocks until each call returns, so an implementation must not access files on
 * the device or wait for a thread that accesses them.
 *
 * <p>An {@link IOException} is normally reported to the file system as EIO. A {@link
 * org.ackmark.wal.io.NoSpaceException} is reported as ENOSPC, and an {@link
 * java.io.InterruptedIOException} is reported as EINTR.
 */
public interface BlockImage {
  /** Returns the device's size, which never changes. */
  long sizeBytes();

  /** Fills {@code target}'s remaining bytes from {@code offset}. */
  void read(long offset, ByteBuffer target) throws IOException;

  /**
   * Copies {@code source}'s remaining bytes to the device's cache. The buffer is valid only during
   * the call.
   */
  void write(long offset, ByteBuffer source) throws IOException;

  /** Makes all writes durable that completed before this call. */
  void flush() throws IOException;

  /** Fills a range with zeros, for a discard or a write of zeros. It is cached like a write. */
  void zero(long offset, long lengthBytes) throws IOException;
}
