package org.ackmark.bench.jmh;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoopStateTest {
  @ParameterizedTest
  @ValueSource(strings = {"append", "store-get", "store-mix"})
  void shouldNotMeasureCommitsUnderTheNameOfOtherWork(String work) {
    LoopState loop = new LoopState();
    loop.variant = "memory";
    loop.recordBytes = 64;
    loop.threadKind = "callbacks";
    loop.work = work;
    loop.writers = 1;
    loop.keys = 1;
    loop.replication = "none";
    IllegalArgumentException refused =
        assertThrows(IllegalArgumentException.class, () -> loop.open(null));
    assertTrue(refused.getMessage().startsWith("work=" + work), refused.getMessage());
  }
}
