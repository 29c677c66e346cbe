package org.ackmark.bench.machine.device;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.Objects;

/**
 * A sparse in-memory disk image, whose cost in time and memory depends on the pages in use rather
 * than on its size.
 *
 * <p>A copy shares its unmodified pages with the original, so a crash test can hold many similar
 * images in little memory.
 *
 * <p>An image can back a {@link FuseBlockDevices} device, which then never loses writes. An image
 * of a crashed disk can also be loaded into a {@link MemoryDevice}. Thread-safe.
 */
public final class PagedImage implements BlockImage {
  /** The kernel's page, and a file system's usual block. */
  public static final int PAGE_BYTES = 4096;

  static final MemorySegment ZEROS = MemorySegment.ofArray(new byte[PAGE_BYTES]);

  private static final int TABLE_PAGES = 1024;

  private final long sizeBytes;

  /** Tables of pages; null stands for zeros on both levels. A page is replaced, never changed. */
  private final MemorySegment[][] tables;

  /** Tables that no copy shares: they are changed in place. */
  private final BitSet own = new BitSet();

  private PagedImage(long sizeBytes, MemorySegment[][] tables) {
    this.sizeBytes = sizeBytes;
    this.tables = tables;
  }

  public static PagedImage ofSize(long sizeBytes) {
    if (sizeBytes <= 0 || sizeBytes % PAGE_BYTES != 0) {
      throw new IllegalArgumentException(
          "size must be a positive multiple of the page size: sizeBytes=" + sizeBytes);
    }
    int pages = Math.toIntExact(sizeBytes / PAGE_BYTES);
    return new PagedImage(sizeBytes, new MemorySegment[Math.ceilDiv(pages, TABLE_PAGES)][]);
  }

  /** Returns a copy, which shares all pages with this image. */
  public synchronized PagedImage copy() {
    own.clear();
    return new PagedImage(sizeBytes, tables.clone());
  }

  @Override
  public long sizeBytes() {
    return sizeBytes;
  }

  @Override
  public synchronized void read(long offset, ByteBuffer target) {
    long at = Objects.checkFromIndexSize(offset, target.remaining(), sizeBytes);
    while (target.hasRemaining()) {
      int start = (int) (at % PAGE_BYTES);
      int length = Math.min(PAGE_BYTES - start, target.remaining());
      target.put(page((int) (at / PAGE_BYTES)).asSlice(start, length).asByteBuffer());
      at += length;
    }
  }

  @Override
  public void write(long offset, ByteBuffer source) {
    byte[] bytes = new byte[source.remaining()];
    source.get(bytes);
    share(offset, MemorySegment.ofArray(bytes));
  }

  /** Writes bytes without copying their whole pages, so they must never change again. */
  public void share(long offset, MemorySegment bytes) {
    put(offset, bytes.byteSize(), bytes);
  }

  /** Does nothing, because this memory has no cache. */
  @Override
  public void flush() {}

  @Override
  public void zero(long offset, long lengthBytes) {
    put(offset, lengthBytes, null);
  }

  /** Returns the numbers of the pages that may hold something other than zeros. */
  public synchronized BitSet used() {
    BitSet used = new BitSet();
    for (int table = tables.length - 1; table >= 0; table--) {
      for (int i = 0; tables[table] != null && i < TABLE_PAGES; i++) {
        if (tables[table][i] != null) {
          used.set(table * TABLE_PAGES + i);
        }
      }
    }
    return used;
  }

  /** Returns the bytes of a page, which the caller must not change. */
  public synchronized MemorySegment page(int number) {
    MemorySegment[] table = tables[number / TABLE_PAGES];
    return table == null ? ZEROS : Objects.requireNonNullElse(table[number % TABLE_PAGES], ZEROS);
  }

  /** Replaces a range with {@code bytes}; null stands for zeros. */
  private synchronized void put(long offset, long lengthBytes, MemorySegment bytes) {
    long end = Objects.checkFromIndexSize(offset, lengthBytes, sizeBytes) + lengthBytes;
    for (long at = offset; at < end; ) {
      int start = (int) (at % PAGE_BYTES);
      int length = (int) Math.min(PAGE_BYTES - start, end - at);
      int number = (int) (at / PAGE_BYTES);
      MemorySegment part = bytes == null ? null : bytes.asSlice(at - offset, length);
      if (length < PAGE_BYTES) {
        MemorySegment whole = MemorySegment.ofArray(new byte[PAGE_BYTES]).copyFrom(page(number));
        MemorySegment.copy(part == null ? ZEROS : part, 0, whole, start, length);
        part = whole;
      }
      writable(number / TABLE_PAGES)[number % TABLE_PAGES] = part;
      at += length;
    }
  }

  private MemorySegment[] writable(int table) {
    if (!own.get(table)) {
      tables[table] =
          tables[table] == null ? new MemorySegment[TABLE_PAGES] : tables[table].clone();
      own.set(table);
    }
    return tables[table];
  }
}
