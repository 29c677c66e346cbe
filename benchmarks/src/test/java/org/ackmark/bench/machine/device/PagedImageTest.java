package org.ackmark.bench.machine.device;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class PagedImageTest {
  private static final int SIZE_BYTES = 16 * PagedImage.PAGE_BYTES;

  @Test
  void shouldNotChangeWhenACopyIsWritten() {
    long seed = Long.getLong("seed", 20_261_123);
    SplittableRandom random = new SplittableRandom(seed);
    List<PagedImage> images = new ArrayList<>(List.of(PagedImage.ofSize(SIZE_BYTES)));
    List<byte[]> expected = new ArrayList<>(List.of(new byte[SIZE_BYTES]));
    for (int i = 0; i < 2000; i++) {
      int chosen = random.nextInt(images.size());
      if (i % 100 == 99) {
        images.add(images.get(chosen).copy());
        expected.add(expected.get(chosen).clone());
      }
      change(images.get(chosen), expected.get(chosen), random);
    }
    assertEquals(21, images.size());
    for (int i = 0; i < images.size(); i++) {
      assertArrayEquals(expected.get(i), bytes(images.get(i)), "seed=" + seed + " image=" + i);
    }
  }

  private static void change(PagedImage image, byte[] expected, SplittableRandom random) {
    int offset = random.nextInt(SIZE_BYTES / 512) * 512;
    int length = (1 + random.nextInt(Math.min(24, (SIZE_BYTES - offset) / 512))) * 512;
    if (random.nextInt(4) == 0) {
      image.zero(offset, length);
      Arrays.fill(expected, offset, offset + length, (byte) 0);
      return;
    }
    byte[] data = new byte[length];
    random.nextBytes(data);
    image.write(offset, ByteBuffer.wrap(data));
    System.arraycopy(data, 0, expected, offset, length);
  }

  static byte[] bytes(PagedImage image) {
    ByteBuffer all = ByteBuffer.allocate((int) image.sizeBytes());
    image.read(0, all);
    return all.array();
  }

  @Test
  void shouldNotChangeSharedBytesOrUseOtherPagesOfALargeDisk() {
    PagedImage image = PagedImage.ofSize(8L << 30);
    byte[] shared = new byte[2 * PagedImage.PAGE_BYTES];
    Arrays.fill(shared, (byte) 7);
    byte[] expected = shared.clone();
    long offset = (4L << 30) - PagedImage.PAGE_BYTES;
    image.share(offset, MemorySegment.ofArray(shared));
    PagedImage copy = image.copy();

    image.zero(offset + 512, shared.length - 512);

    ByteBuffer read = ByteBuffer.allocate(shared.length);
    copy.read(offset, read);
    assertArrayEquals(expected, read.array());
    assertArrayEquals(expected, shared);
    assertEquals("{1048575, 1048576}", copy.used().toString());
    assertEquals("{1048575}", image.used().toString());
  }
}
