package org.ackmark.wal.io;

import java.io.File;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.ref.Reference;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import net.openhft.chronicle.bytes.BytesStore;
import net.openhft.chronicle.bytes.MappedBytes;
import net.openhft.chronicle.core.UnsafeMemory;

/**
 * A log file written through a memory mapping of the whole file, using the chronicle-bytes library.
 *
 * <p>If the file system can't accept a write to a mapped page, the write raises a memory fault
 * instead of returning an error code. On a full file system, this happens when writing to an
 * unallocated part of the file. On a full copy-on-write file system, it can happen for any write.
 * This class turns the fault into an {@link IOException}.
 *
 * <p>To sync, this class calls {@code msync} directly on the pages changed since the previous sync.
 * It avoids the library's sync method, which logs errors instead of throwing them. Thread-safe.
 */
final class MappedLogFile implements LogFile {
  /** Bytes copied at a time; writes are hardly ever larger. */
  private static final long CHUNK_BYTES = 64 << 20;

  /** A folio covers at most what one page of the page table does: 2 MiB with pages of 4 KiB. */
  private static final long MAX_FOLIO_BYTES =
      MemoryCalls.PAGE_BYTES / Long.BYTES * MemoryCalls.PAGE_BYTES;

  private final PosixFile file;
  private final MappedBytes bytes;
  private final long address;
  private final long sizeBytes;

  private final Object syncing = new Object();

  // guarded by this: the range stored to since the last sync began
  private long dirtyFrom = Long.MAX_VALUE;
  private long dirtyTo;
  private boolean closed;

  private MappedLogFile(PosixFile file, MappedBytes bytes, long sizeBytes) {
    this.file = file;
    this.bytes = bytes;
    this.address = bytes.addressForWrite(0);
    this.sizeBytes = sizeBytes;
  }

  /** Maps an open file and takes ownership of it: closes it on failure or with the result. */
  static LogFile over(PosixFile file, String path) throws IOException {
    try {
      requireFlags();
      long sizeBytes = file.sizeBytes();
      MappedBytes bytes = MappedBytes.singleMappedBytes(new File(path), sizeBytes);
      bytes.singleThreadedCheckDisabled(true);
      return new MappedLogFile(file, bytes, sizeBytes);
    } catch (NoClassDefFoundError e) {
      file.close();
      throw new IOException(
          "memory-mapped files need the chronicle-bytes library; add a dependency on"
              + " org.ackmark:ackmark-wal-mmap"
              + JvmFlags.toResolveLibraries()
              + " ("
              + e
              + ")",
          e);
    } catch (RuntimeException e) {
      // The library's IORuntimeException. A class that names it can't be loaded without the
      // library.
      file.close();
      throw new IOException("map " + path + ": " + e.getMessage(), e);
    } catch (IOException | Error e) {
      file.close();
      throw e;
    }
  }

  /** Checks the JVM flags first, because the library's errors do not name a missing flag. */
  private static void requireFlags() throws IOException {
    List<String> missing = JvmFlags.missingToMap();
    if (!missing.isEmpty()) {
      throw new IOException(
          "mapped files need a JVM that was started with " + String.join(" ", missing));
    }
  }

  @Override
  public void write(MemorySegment source, long sourceOffset, long lengthBytes, long fileOffset)
      throws IOException {
    if (fileOffset + lengthBytes > sizeBytes) {
      throw new IOException(
          "store " + file + ": end=" + (fileOffset + lengthBytes) + " mappedBytes=" + sizeBytes);
    }
    try {
      store(source.address() + sourceOffset, lengthBytes, fileOffset);
    } catch (InternalError e) {
      throw refusal(e, source, sourceOffset, lengthBytes, fileOffset);
    } finally {
      Reference.reachabilityFence(source);
    }
  }

  /** Synchronised with unmapping, because a write to unmapped memory crashes the JVM. */
  private synchronized void store(long from, long lengthBytes, long fileOffset)
      throws ClosedChannelException {
    requireOpen();
    copy(from, address + fileOffset, lengthBytes);
    dirtyFrom = Math.min(dirtyFrom, fileOffset);
    dirtyTo = Math.max(dirtyTo, fileOffset + lengthBytes);
  }

  private void requireOpen() throws ClosedChannelException {
    if (closed) {
      throw new ClosedChannelException();
    }
  }

  /**
   * Copies in a loop, even if one pass is enough. The JVM throws the error for a fault at its next
   * safepoint, and the loop has one after each copy. Without it the error could come after the
   * record was acknowledged.
   */
  private static void copy(long from, long to, long lengthBytes) {
    long done = 0;
    while (done < lengthBytes) {
      long chunkBytes = Math.min(CHUNK_BYTES, lengthBytes - done);
      UnsafeMemory.copyMemory(from + done, to + done, Math.toIntExact(chunkBytes));
      done += chunkBytes;
    }
  }

  /** A fault has no error number, so the same write is repeated as a system call, which has one. */
  private IOException refusal(
      InternalError fault, MemorySegment source, long sourceOffset, long lengthBytes, long offset) {
    try {
      file.write(source, sourceOffset, lengthBytes, offset);
    } catch (IOException e) {
      e.addSuppressed(fault);
      return e;
    }
    NoSpaceException full = // space was freed between the store and the repeated write
        new NoSpaceException(
            "store "
                + file
                + ": offset="
                + offset
                + ": No space left on device when a memory-mapped page was written; space has since"
                + " been freed");
    full.initCause(fault);
    return full;
  }

  @Override
  public long read(MemorySegment target, long targetOffset, long lengthBytes, long fileOffset)
      throws IOException {
    return file.read(target, targetOffset, lengthBytes, fileOffset); // reads the same pages
  }

  @Override
  public void sync() throws IOException {
    synchronized (syncing) { // a second sync must not return before the first has flushed its pages
      long from;
      long to;
      synchronized (this) {
        requireOpen();
        from = firstPageAt(dirtyFrom, MemoryCalls.PAGE_BYTES);
        to = dirtyTo;
        dirtyFrom = Long.MAX_VALUE;
        dirtyTo = 0;
      }
      if (to > from) {
        if (to - from >= MAX_FOLIO_BYTES) {
          // The kernel would write-protect each mapped page, and interrupt all other cores for
          // each. The data stays in the page cache.
          var _ = MemoryCalls.madvise(address + from, to - from, MemoryCalls.MADV_DONTNEED);
        }
        MemoryCalls.msync(address + from, to - from, file.toString());
        splitFoliosAfter(to, to - from);
      }
    }
  }

  /**
   * Makes the pages of the next syncs small. The page cache holds a file in folios of up to 2 MiB,
   * and a store through a mapping dirties its whole folio: a sync of 1 KiB would write all of it.
   *
   * <p>The kernel splits a mapped folio of which only a part is advised to be cold. That takes no
   * I/O, unlike dropping the file from the cache, and works however the file came into the cache. A
   * folio wholly inside the range stays, but it is no larger than the syncs that will write it.
   * Where the kernel refuses, syncs only write more than they need to.
   */
  private void splitFoliosAfter(long offset, long lastSyncBytes) {
    long from = firstPageAt(offset, MemoryCalls.PAGE_BYTES);
    long to = Math.min(sizeBytes, offset + 2 * lastSyncBytes + MemoryCalls.PAGE_BYTES);
    if (from < to
        && lastSyncBytes < MAX_FOLIO_BYTES
        && MemoryCalls.madvise(address + from, to - from, MemoryCalls.MADV_POPULATE_READ)) {
      var _ = MemoryCalls.madvise(address + from, to - from, MemoryCalls.MADV_COLD);
    }
  }

  /** Start of the page that holds {@code offset}; msync(2) accepts no other address. */
  static long firstPageAt(long offset, long pageBytes) {
    return offset & -pageBytes;
  }

  @Override
  public long sizeBytes() throws IOException {
    return file.sizeBytes();
  }

  @Override
  public void resize(long newSizeBytes) throws IOException {
    throw new IOException("resize " + file + ": a mapped file can't be resized");
  }

  @Override
  public void close() throws IOException {
    synchronized (syncing) {
      synchronized (this) {
        if (!closed) {
          closed = true;
          unmap();
        }
      }
    }
    file.close();
  }

  /**
   * The library keeps a reference of its own to the mapping, and forgets it. A deleted file that is
   * still mapped takes its place on the disk until the process ends.
   */
  private void unmap() {
    BytesStore<?, ?> mapping = bytes.bytesStore();
    bytes.releaseLast();
    if (mapping.refCount() > 0) {
      mapping.releaseLast();
    }
  }

  @Override
  public String toString() {
    return file.toString();
  }
}
