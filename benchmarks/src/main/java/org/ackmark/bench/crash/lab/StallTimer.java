package org.ackmark.bench.crash.lab;

import java.util.function.LongSupplier;

/**
 * Detects a hung log in a crash test. A log counts as hung only after a long time without any
 * progress, so a slow log or a busy machine is not reported. Not thread-safe; one thread polls it.
 */
public final class StallTimer {
  static final long MAX_NS = 20_000_000_000L;

  /**
   * The time between two calls. A longer gap counts only this much, because the log had no CPU time
   * either.
   */
  static final long POLL_INTERVAL_NS = 20_000_000;

  private final LongSupplier clock;
  private long seen;
  private long polledNs;
  private long spentNs;

  public StallTimer() {
    this(System::nanoTime);
  }

  /** Starts the timer. The clock may stand still while the log is blocked from outside. */
  StallTimer(LongSupplier clock) {
    this.clock = clock;
    this.polledNs = clock.getAsLong();
  }

  /** Returns whether the log is stuck. A changed {@code progress} restarts the time. */
  public boolean isOver(long progress) {
    long nowNs = clock.getAsLong();
    spentNs = progress == seen ? spentNs + Math.clamp(nowNs - polledNs, 0, POLL_INTERVAL_NS) : 0;
    polledNs = nowNs;
    seen = progress;
    return spentNs >= MAX_NS;
  }
}
