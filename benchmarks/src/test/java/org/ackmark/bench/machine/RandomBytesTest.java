package org.ackmark.bench.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RandomBytesTest {
  private final ByteBuffer written = ByteBuffer.allocate(1 << 20);

  @ParameterizedTest
  @CsvSource({"1, 1", "100, 1", "1024, 64", "100, 1024", "4096, 64", "65536, 4"})
  void shouldNotCompressWhenWritersTakeTurns(int sizeBytes, int writers) {
    List<RandomBytes> all =
        Stream.generate(() -> new RandomBytes(sizeBytes)).limit(writers).toList();
    for (int i = 0; written.remaining() >= sizeBytes; i++) {
      written.put(all.get(i % writers).next());
    }
    assertFalse(Compression.shrinks(written.array()));
  }

  @Test
  void shouldNotOverlookARepeatedRecord() {
    ByteBuffer record = new RandomBytes(1024).next();
    while (written.hasRemaining()) {
      written.put(record.duplicate());
    }
    assertTrue(Compression.shrinks(written.array()));
    assertTrue(Compression.hasEqualBlocks(written.array()));
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000_003, RandomBytes.POOL_BYTES, RandomBytes.POOL_BYTES + 1})
  void shouldNotCutASliceAtTheEndOfThePool(int sizeBytes) {
    RandomBytes bytes = new RandomBytes(sizeBytes);
    for (int i = 0; i < 40; i++) {
      ByteBuffer slice = bytes.next();
      assertEquals(sizeBytes, slice.remaining());
      slice.position(slice.limit());
    }
  }

  @Test
  void shouldNotMisalignWholeBlocks() {
    assertEquals(0, new RandomBytes(3 * 4096).nextSegment().address() % 4096);
  }

  @Test
  void shouldRefuseEmptySlices() {
    assertThrows(IllegalArgumentException.class, () -> new RandomBytes(0));
  }
}
