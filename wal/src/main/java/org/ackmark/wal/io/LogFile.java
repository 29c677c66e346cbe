package org.ackmark.wal.io;

import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.MemorySegment;

/**
 * One open file of a log. Calls block on disk I/O; an interrupt does not end them or close the
 * file. Reads, syncs and writes at disjoint offsets may run at the same time.
 */
public interface LogFile extends Closeable {

  /**
   * Writes {@code lengthBytes} of {@code source}, from {@code sourceOffset}, to {@code fileOffset}.
   * The bytes are durable on return only if the file's method {@link FileMethod#syncsOnWrite};
   * otherwise after {@link #sync}.
   *
   * @param source native memory; for a direct file the address, the length and {@code fileOffset}
   *     must be multiples of the block size
   * @throws NoSpaceException when the device is full
   * @throws IOException when the write failed; it is then unknown how much reached the file
   */
  void write(MemorySegment source, long sourceOffset, long lengthBytes, long fileOffset)
      throws IOException;

  /**
   * Reads up to {@code lengthBytes} into native memory, at any offset and length, also from a
   * direct file.
   *
   * @return number of bytes read; fewer than requested only at the end of the file, 0 at or after
   *     it
   */
  long read(MemorySegment target, long targetOffset, long lengthBytes, long fileOffset)
      throws IOException;

  /**
   * Makes the file size and all writes completed through this handle durable. Does nothing if the
   * method {@link FileMethod#syncsOnWrite}.
   *
   * @throws IOException when the sync failed: what was written since the last sync may be lost, and
   *     a later sync that succeeds proves nothing
   */
  void sync() throws IOException;

  /** The file's size in bytes. */
  long sizeBytes() throws IOException;

  /**
   * Truncates the file to {@code sizeBytes}, or extends it without allocating blocks. Durable only
   * after a sync, so never through a file whose method {@link FileMethod#syncsOnWrite}.
   *
   * @throws IOException when it failed, or the file is mapped and so can't change its size
   */
  void resize(long sizeBytes) throws IOException;

  /**
   * Extends the file to {@code sizeBytes} like {@link #resize}, and reserves its blocks if the file
   * system supports that. The first write to each block then needs no more space.
   *
   * @throws NoSpaceException when the device has too little space
   */
  default void reserve(long sizeBytes) throws IOException {
    resize(sizeBytes);
  }

  /**
   * Extends the file to {@code sizeBytes} with blocks that the device zeroes without being sent any
   * bytes. Unlike reserved blocks they count as written, so a later sync commits only data. Durable
   * only after a sync.
   *
   * @return false, with the file unchanged, if kernel, file system or device can't do that
   * @throws NoSpaceException when the device has too little space
   */
  default boolean extendWithDeviceZeros(long sizeBytes) throws IOException {
    return false;
  }

  /**
   * Evicts the file's synced pages from the page cache, so that later reads come from the device.
   * Does nothing where that is not possible.
   */
  default void evict() throws IOException {}
}
