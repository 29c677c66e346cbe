package org.ackmark.bench.run;

import java.util.function.LongSupplier;

/** The moment by which a run must have ended its measurements. Not thread-safe. */
final class Deadline {
  private final LongSupplier clockNs;
  private final long startNs;
  private final long limitNs;
  private boolean reached;

  /** Starts the clock. A limit of {@link Long#MAX_VALUE} allows everything. */
  Deadline(long limitNs, LongSupplier clockNs) {
    this.clockNs = clockNs;
    this.startNs = clockNs.getAsLong();
    this.limitNs = limitNs;
  }

  long elapsedNs() {
    return clockNs.getAsLong() - startNs;
  }

  /** Returns whether a step of this length still fits, and remembers if one did not. */
  boolean allows(double stepNs) {
    boolean fits = elapsedNs() + stepNs <= limitNs;
    reached |= !fits;
    return fits;
  }

  /** Returns whether something was left out for lack of time. */
  boolean wasReached() {
    return reached;
  }
}
