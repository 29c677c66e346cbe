package org.ackmark.quorum.sim;

/**
 * The wall clock of a simulated machine. It can be skewed, and the skew persists across restarts.
 */
public final class WallClock {
  /**
   * The time on all clocks when the simulation begins: 15 June 2025, in microseconds since 1970.
   */
  public static final long START_MICROS = 1_750_000_000_000_000L;

  private static final long NS_PER_MICRO = 1_000;

  private final EventLoop loop;
  private long skewMicros;

  WallClock(EventLoop loop) {
    this.loop = loop;
  }

  /** The time that the clock shows, in microseconds since 1970. */
  public long micros() {
    return START_MICROS + loop.nowNs() / NS_PER_MICRO + skewMicros;
  }

  /** Sets the clock's error in microseconds; negative when the clock is slow. */
  public void skewMicros(long value) {
    skewMicros = value;
  }

  /** The clock's error in microseconds; negative when the clock is slow. */
  public long skewMicros() {
    return skewMicros;
  }
}
