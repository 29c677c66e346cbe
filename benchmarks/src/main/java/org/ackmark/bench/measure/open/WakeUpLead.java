package org.ackmark.bench.measure.open;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Learns how much earlier a thread must ask to be woken, so that it usually wakes in time. It
 * follows a quantile of the delays and not their mean, which a single stall would raise for long.
 *
 * <p>A thread that wakes too early spins. All threads together may spend only a tenth of one CPU on
 * that; beyond it they get no lead, and wake late.
 *
 * <p>Thread-safe; of two delays at the same moment one may be lost, which only slows the learning.
 */
final class WakeUpLead {
  /** The lead settles where this many wake-ups are in time for each one that is late. */
  private static final int EARLY_PER_LATE = 3;

  /** A step is this fraction of the lead, so that it fits fast and slow machines alike. */
  private static final int STEPS_IN_LEAD = 32;

  /** Spinning is paid for with this many times as much elapsed time. */
  private static final int SPIN_PRICE = 10;

  /** How much elapsed time can be saved up for that, so that close records have a lead too. */
  private static final long SAVINGS_NS = 10_000_000;

  private final AtomicLong paidAtNs = new AtomicLong();
  private volatile long leadNs;

  /**
   * Returns when a thread should ask to be woken. It sleeps for at least half of its wait, so that
   * spinning never replaces the short waits of a high rate.
   */
  long alarmNs(long nowNs, long dueNs) {
    return paidAtNs.get() > dueNs ? dueNs : dueNs - Math.min(leadNs, (dueNs - nowNs) / 2);
  }

  /** Notes when a thread has woken. It spins from then until it is due. */
  void woke(long nowNs, long alarmNs, long dueNs) {
    long oldNs = leadNs;
    long stepNs = oldNs / STEPS_IN_LEAD + 1;
    boolean late = nowNs - alarmNs > oldNs;
    leadNs = late ? oldNs + EARLY_PER_LATE * stepNs : Math.max(0, oldNs - stepNs);
    if (nowNs < dueNs) {
      paidAtNs.accumulateAndGet(nowNs - SAVINGS_NS, Math::max);
      paidAtNs.addAndGet(SPIN_PRICE * (dueNs - nowNs));
    }
  }
}
