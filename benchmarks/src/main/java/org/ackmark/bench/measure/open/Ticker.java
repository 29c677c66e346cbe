package org.ackmark.bench.measure.open;

/** The clock of the load generator, replaceable in tests. Thread-safe. */
public interface Ticker {
  /** Returns the nanoseconds since this ticker was created. */
  long nowNs();

  /** Waits until the given time; returns at once if it has passed. */
  void awaitNs(long untilNs);

  /** Blocks until this thread is unparked. It may return earlier. */
  void park();
}
