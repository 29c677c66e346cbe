package org.ackmark.bench.measure;

import java.nio.ByteBuffer;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.ackmark.bench.machine.RandomBytes;
import org.ackmark.bench.subject.Handicap;
import org.ackmark.wal.store.Bytes;

/**
 * Generates the log records, or key-value store values, that one benchmark writer sends. Not
 * thread-safe.
 */
public final class Records {
  private final RandomBytes[] bySize;
  private final ValuePool[] pools; // null for a size whose values are copied
  private final IntSupplier draws;
  private int lastSize;

  /** Creates records of one size; {@code poolsValues} makes the values for a store beforehand. */
  public Records(int sizeBytes, boolean poolsValues) {
    this(new int[] {sizeBytes}, () -> 0, poolsValues);
  }

  /** Creates records of several sizes; {@code draws} gives the index of each next one. */
  Records(int[] sizesBytes, IntSupplier draws, boolean poolsValues) {
    this.pools =
        IntStream.of(sizesBytes)
            .mapToObj(bytes ->
                poolsValues && bytes <= ValuePool.MAX_VALUE_BYTES
                    ? new ValuePool(bytes, sizesBytes.length)
                    : null)
            .toArray(ValuePool[]::new);
    this.bySize = IntStream.of(sizesBytes).mapToObj(RandomBytes::new).toArray(RandomBytes[]::new);
    this.draws = draws;
  }

  /** Returns a buffer that holds the next record until the next call. */
  public ByteBuffer next() {
    lastSize = draws.getAsInt();
    return next(lastSize);
  }

  /** Like {@link #next()}, with the size of this index. */
  public ByteBuffer next(int size) {
    return Handicap.GIVEN.carried(bySize[size].next());
  }

  /** Returns the index of the size that {@link #next()} drew last. */
  int lastSize() {
    return lastSize;
  }

  /** Like {@link #next()}, as a value for a store. */
  Bytes nextValue() {
    lastSize = draws.getAsInt();
    return nextValue(lastSize);
  }

  /** Like {@link #next(int)}, as a value for a store. */
  public Bytes nextValue(int size) {
    return pools[size] == null ? Bytes.of(next(size)) : Handicap.GIVEN.carried(pools[size].next());
  }
}
