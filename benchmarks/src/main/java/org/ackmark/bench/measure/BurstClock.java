package org.ackmark.bench.measure;

/**
 * Tells the writers of a log how far the bursts of background I/O are. It is there with or without
 * them, and its readers take no branch, so the first burst makes the JIT compiler discard no code.
 * Times are those of {@link System#nanoTime}. Thread-safe.
 */
public final class BurstClock {
  private static final long NEVER_NS = Long.MAX_VALUE / 4;

  private volatile long windowEndNs = System.nanoTime();
  private volatile long burstEndNs = windowEndNs;

  /** Returns until when a window must last to hold the last burst; ahead until that has ended. */
  public long windowEndNs() {
    return windowEndNs;
  }

  /** Returns 1 if a burst was in progress at any time since this one, and otherwise 0. */
  int burstsSince(long ns) {
    return (int) ((ns - burstEndNs) >>> (Long.SIZE - 1));
  }

  void windowEndsAt(long ns) {
    windowEndNs = ns;
  }

  void burstBegan() {
    burstEndNs = System.nanoTime() + NEVER_NS;
  }

  /** Does nothing between bursts. Only the thread that makes them may call it. */
  void burstEnded() {
    long endNs = burstEndNs;
    burstEndNs = Math.min(endNs, System.nanoTime());
  }
}
