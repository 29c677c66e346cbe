package org.ackmark.bench.crash.power;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShrinkingTest {
  private static final List<Integer> ITEMS = IntStream.range(0, 64).boxed().toList();

  @Test
  void shouldFindExactlyThoseThatFailTogether() throws IOException {
    long seed = Long.getLong("seed", 20_261_123);
    RandomGenerator random = new java.util.Random(seed);
    for (int i = 0; i < 200; i++) {
      Set<Integer> guilty = new TreeSet<>();
      random.ints(1 + random.nextInt(4), 0, ITEMS.size()).forEach(guilty::add);
      List<Integer> found =
          Shrinking.smallest(ITEMS, Integer.MAX_VALUE, items -> items.containsAll(guilty));
      assertEquals(List.copyOf(guilty), found, () -> "seed=" + seed);
    }
  }

  @Test
  void shouldFindNothingWhereItFailsAnyway() throws IOException {
    assertEquals(List.of(), Shrinking.smallest(ITEMS, 100, items -> true));
  }

  @Test
  void shouldReturnAFailingSetWhenTrialsRunOut() throws IOException {
    AtomicInteger trials = new AtomicInteger();
    List<Integer> found =
        Shrinking.smallest(
            ITEMS,
            10,
            items -> {
              trials.incrementAndGet();
              return items.contains(5) && items.contains(50);
            });
    assertTrue(found.containsAll(List.of(5, 50)));
    assertTrue(trials.get() <= 10, "trials=" + trials);
  }
}
