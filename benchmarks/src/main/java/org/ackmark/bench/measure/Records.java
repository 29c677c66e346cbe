package org.ackmark.bench.measure;

import java.nio.ByteBuffer;
import org.ackmark.bench.machine.RandomBytes;
import org.ackmark.bench.subject.Handicap;
import org.ackmark.wal.store.Bytes;

/**
 * Generates the log records, or key-value store values, that one benchmark writer sends. Not
 * thread-safe.
 */
public final class Records {
  private final RandomBytes random;
  private final ByteBuffer repeated; // null unless the rules are compatible
  private final Bytes repeatedValue;

  /** Creates records of one size: each different, or one that is repeated. */
  public Records(int sizeBytes, boolean repeats) {
    this.random = new RandomBytes(sizeBytes);
    this.repeated = repeats ? random.next() : null;
    this.repeatedValue = repeats ? Bytes.of(repeated.duplicate()) : null;
  }

  /** Returns a buffer that holds the next record until the next call. */
  public ByteBuffer next() {
    return Handicap.GIVEN.carried(repeated == null ? random.next() : repeated);
  }

  /** Returns a new value, as a program would allocate one for each put. */
  Bytes nextValue() {
    return Handicap.GIVEN.carried(repeated == null ? Bytes.of(random.next()) : repeatedValue);
  }
}
