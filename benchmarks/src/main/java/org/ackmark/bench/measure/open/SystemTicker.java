package org.ackmark.bench.measure.open;

import java.util.concurrent.locks.LockSupport;

/**
 * The real-time clock of the load generator. It waits by parking the thread, because spinning would
 * take a CPU away from the log and, on small machines, from I/O processing.
 *
 * <p>A parked thread wakes late, by tens of microseconds in a virtual machine even without timer
 * slack. So the thread asks to be woken earlier by the {@link WakeUpLead}, and spins only for what
 * is left if it then wakes too early.
 */
public final class SystemTicker implements Ticker {
  private final long startNs = System.nanoTime();
  private final WakeUpLead lead = new WakeUpLead();

  @Override
  public long nowNs() {
    return System.nanoTime() - startNs;
  }

  @Override
  public void awaitNs(long untilNs) {
    long nowNs = nowNs();
    if (nowNs >= untilNs) {
      return;
    }
    long alarmNs = lead.alarmNs(nowNs, untilNs);
    for (; nowNs < alarmNs; nowNs = nowNs()) {
      LockSupport.parkNanos(alarmNs - nowNs);
    }
    lead.woke(nowNs, alarmNs, untilNs);
    while (nowNs() < untilNs) {
      Thread.onSpinWait();
    }
  }

  @Override
  public void park() {
    LockSupport.park(this);
  }
}
