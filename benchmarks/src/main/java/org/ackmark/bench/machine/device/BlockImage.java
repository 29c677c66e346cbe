package org.ackmark.bench.machine.device;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * What a block device holds, and what becomes of each write and flush: the place of a crash test's
 * faults.
 *
 * <p>Calls come from several threads at once. Offsets and lengths are multiples of 512 and lie
 * within the device. The kernel waits for each answer: an implementation must not touch files that
 * lie on the device, nor wait for a thread that does. An {@link IOException} reaches the file
 * system as EIO, a {@link org.ackmark.wal.io.NoSpaceException} as ENOSPC, an {@link
 * java.io.InterruptedIOException} as EINTR.
 */
public interface BlockImage {
  /** The device's size; it doesn't change. */
  long sizeBytes();

  /** Fills {@code target}'s remaining bytes from {@code offset}. */
  void read(long offset, ByteBuffer target) throws IOException;

  /**
   * Takes {@code source}'s remaining bytes, valid during the call only, into the device's cache.
   */
  void write(long offset, ByteBuffer source) throws IOException;

  /** Every write answered before this call is on the medium when it returns. */
  void flush() throws IOException;

  /** Makes the range read as zeros (a discard, or a write of zeros): cached like a write. */
  void zero(long offset, long lengthBytes) throws IOException;
}
