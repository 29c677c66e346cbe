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
  private final IntSupplier draws;
  private final ByteBuffer repeated; // null unless the rules are compatible
  private final Bytes repeatedValue;
  private int lastSize;

  /** Creates records of one size: each different, or one that is repeated. */
  public Records(int sizeBytes, boolean repeats) {
    this(new int[] {sizeBytes}, () -> 0, repeats);
  }

  /** Creates records of several sizes; {@code draws} gives the index of each next one. */
  Records(int[] sizesBytes, IntSupplier draws, boolean repeats) {
    this.bySize = IntStream.of(sizesBytes).mapToObj(RandomBytes::new).toArray(RandomBytes[]::new);
    this.draws = draws;
    this.repeated = repeats ? bySize[0].next() : null;
    this.repeatedValue = repeats ? Bytes.of(repeated.duplicate()) : null;
  }

  /** Returns a buffer that holds the next record until the next call. */
  public ByteBuffer next() {
    lastSize = draws.getAsInt();
    return next(lastSize);
  }

  /** Like {@link #next()}, with the size of this index. */
  public ByteBuffer next(int size) {
    return Handicap.GIVEN.carried(repeated == null ? bySize[size].next() : repeated);
  }

  /** Returns the index of the size that {@link #next()} drew last. */
  int lastSize() {
    return lastSize;
  }

  /** Returns a new value, as a program would allocate one for each put. */
  Bytes nextValue() {
    return repeated == null ? Bytes.of(next()) : Handicap.GIVEN.carried(repeatedValue);
  }
}
