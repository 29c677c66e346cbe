package org.ackmark.bench.machine.device;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;

/**
 * A sparse in-memory disk image, stored as an array of pages. Pages that were never written use no
 * memory.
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

  private static final byte[] ZEROS = new byte[PAGE_BYTES];

  private final byte[][] pages;

  /** Pages that no copy shares: they are written in place. */
  private final BitSet own = new BitSet();

  private PagedImage(byte[][] pages) {
    this.pages = pages;
  }

  public static PagedImage ofSize(long sizeBytes) {
    if (sizeBytes <= 0 || sizeBytes % PAGE_BYTES != 0) {
      throw new IllegalArgumentException(
          "size must be a positive multiple of the page size: sizeBytes=" + sizeBytes);
    }
    return new PagedImage(new byte[Math.toIntExact(sizeBytes / PAGE_BYTES)][]);
  }

  /** Returns an image of these pages, which the caller must not change; null stands for zeros. */
  static PagedImage of(byte[][] pages) {
    byte[][] held = new byte[pages.length][];
    for (int page = 0; page < pages.length; page++) {
      held[page] = Arrays.equals(pages[page], ZEROS) ? null : pages[page];
    }
    return new PagedImage(held);
  }

  /** Returns a copy, which shares all pages with this image. */
  public PagedImage copy() {
    return new PagedImage(pages());
  }

  @Override
  public long sizeBytes() {
    return (long) pages.length * PAGE_BYTES;
  }

  @Override
  public synchronized void read(long offset, ByteBuffer target) {
    long at = offset;
    while (target.hasRemaining()) {
      int start = (int) (at % PAGE_BYTES);
      int length = Math.min(PAGE_BYTES - start, target.remaining());
      byte[] page = pages[(int) (at / PAGE_BYTES)];
      target.put(page == null ? ZEROS : page, start, length);
      at += length;
    }
  }

  @Override
  public synchronized void write(long offset, ByteBuffer source) {
    long at = offset;
    while (source.hasRemaining()) {
      int start = (int) (at % PAGE_BYTES);
      int length = Math.min(PAGE_BYTES - start, source.remaining());
      source.get(writable((int) (at / PAGE_BYTES)), start, length);
      at += length;
    }
  }

  /** Does nothing, because this memory has no cache. */
  @Override
  public void flush() {}

  @Override
  public synchronized void zero(long offset, long lengthBytes) {
    long end = offset + lengthBytes;
    for (long at = offset; at < end; ) {
      int start = (int) (at % PAGE_BYTES);
      int length = (int) Math.min(PAGE_BYTES - start, end - at);
      int page = (int) (at / PAGE_BYTES);
      if (length == PAGE_BYTES) {
        pages[page] = null;
      } else if (pages[page] != null) {
        Arrays.fill(writable(page), start, start + length, (byte) 0);
      }
      at += length;
    }
  }

  /** Returns the bytes of each page, which the caller must not change; null stands for zeros. */
  public synchronized byte[][] pages() {
    own.clear();
    return pages.clone();
  }

  private byte[] writable(int index) {
    byte[] page = pages[index];
    if (page == null || !own.get(index)) {
      page = page == null ? new byte[PAGE_BYTES] : page.clone();
      pages[index] = page;
      own.set(index);
    }
    return page;
  }
}
