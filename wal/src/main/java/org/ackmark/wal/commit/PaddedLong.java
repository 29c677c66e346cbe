package org.ackmark.wal.commit;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * A long padded to its own cache line, to prevent false sharing between the producers and the
 * consumer of the log's ring buffer.
 */
final class PaddedLong {
  private static final VarHandle ELEMENT = MethodHandles.arrayElementVarHandle(long[].class);

  /** Longs of two cache lines, since the hardware fetches lines in pairs. */
  private static final int PADDING = 16;

  private final long[] padded = new long[2 * PADDING + 1];

  /** Returns the value as the writing thread sees it; for a thread that also writes it. */
  long plain() {
    return padded[PADDING];
  }

  long get() {
    return (long) ELEMENT.getVolatile(padded, PADDING);
  }

  /** Sets the value for the writing thread; other threads may see it later. */
  void setPlain(long value) {
    padded[PADDING] = value;
  }

  void set(long value) {
    ELEMENT.setVolatile(padded, PADDING, value);
  }

  /** Cheaper than {@link #set}, since it does not wait until other threads can see the value. */
  void setRelease(long value) {
    ELEMENT.setRelease(padded, PADDING, value);
  }

  boolean compareAndSet(long from, long to) {
    return ELEMENT.compareAndSet(padded, PADDING, from, to);
  }
}
