package org.ackmark.bench.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.nio.ByteBuffer;
import org.ackmark.bench.machine.Compression;
import org.ackmark.bench.machine.RandomBytes;
import org.junit.jupiter.api.Test;

class StaleValuesTest {
  @Test
  void shouldNotWriteValuesThatCompress() {
    RandomBytes values = new RandomBytes(1024);
    ByteBuffer written = ByteBuffer.allocate(128 << 10);
    for (int i = 0; i < 128; i++) {
      written.put(StaleRegisters.numbered(values, i).toArray());
      assertEquals(i, written.getLong(i * 1024));
    }
    assertFalse(Compression.shrinks(written.array()));
  }
}
