package org.ackmark.bench.measure;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.ackmark.bench.machine.RandomBytes;
import org.ackmark.wal.store.Bytes;

/**
 * Hands out random values of one size that were made beforehand, so that a put costs the load
 * generator no copy. Not thread-safe; the writers share only the values, which never change.
 */
final class ValuePool {
  /** Enough larger values would take too much heap. */
  static final int MAX_VALUE_BYTES = 1 << 20;

  /** Far more than the blocks in which file systems and stores compress. */
  private static final int POOL_BYTES = 4 << 20;

  /** A store may skip a put that changes nothing, so that must stay rare. */
  private static final int MIN_VALUES = 16;

  private static final int MAX_VALUES = 1 << 16;

  /** The values outlive a trial, or else the collector would copy them during each window. */
  private static final Map<List<Integer>, Bytes[]> BY_SIZE_AND_COUNT = new ConcurrentHashMap<>();

  private final Bytes[] values;
  private int next = ThreadLocalRandom.current().nextInt();

  /** Creates the pool for one of so many mixed sizes. */
  ValuePool(int valueBytes, int sizes) {
    int count =
        Integer.highestOneBit(Math.clamp(POOL_BYTES / sizes / valueBytes, MIN_VALUES, MAX_VALUES));
    this.values =
        BY_SIZE_AND_COUNT.computeIfAbsent(
            List.of(valueBytes, count), _ -> random(valueBytes, count));
  }

  private static Bytes[] random(int valueBytes, int count) {
    RandomBytes source = new RandomBytes(valueBytes);
    return Stream.generate(() -> Bytes.of(source.next())).limit(count).toArray(Bytes[]::new);
  }

  Bytes next() {
    return values[next++ & (values.length - 1)];
  }
}
