package org.ackmark.bench.process;

import java.util.function.LongSupplier;

/**
 * Measures the time for a timeout, without the pauses of this process or of the whole machine. It
 * must be read many times a second, because it takes a long gap for a pause. Not thread-safe.
 */
public final class AwakeClock {
  private static final long MAX_GAP_NS = 250_000_000;

  private final LongSupplier clock;
  private long readNs;
  private long elapsedNs;

  public AwakeClock() {
    this(System::nanoTime);
  }

  public AwakeClock(LongSupplier clock) {
    this.clock = clock;
    this.readNs = clock.getAsLong();
  }

  /** Returns the time since the clock was created. */
  public long elapsedNs() {
    long nowNs = clock.getAsLong();
    elapsedNs += Math.min(nowNs - readNs, MAX_GAP_NS);
    readNs = nowNs;
    return elapsedNs;
  }
}
