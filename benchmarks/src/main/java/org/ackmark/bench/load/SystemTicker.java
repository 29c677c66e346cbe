package org.ackmark.bench.load;

import java.util.concurrent.locks.LockSupport;

/**
 * The real-time clock of the load generator. Waits by parking, because spinning would take a CPU
 * from the log and, on small machines, from I/O processing. On a 2-CPU virtual machine at 20,000
 * records/s, the median send delay and CPU use were 87 µs and 20 % with parking, 25 µs and 27 %
 * with minimal timer slack, and 0.1 µs and 80 % when spinning for the last 60 µs.
 */
final class SystemTicker implements Ticker {
  private final long startNs = System.nanoTime();

  @Override
  public long nowNs() {
    return System.nanoTime() - startNs;
  }

  @Override
  public void awaitNs(long untilNs) {
    for (long leftNs = untilNs - nowNs(); leftNs > 0; leftNs = untilNs - nowNs()) {
      LockSupport.parkNanos(leftNs);
    }
  }
}
