package org.ackmark.bench.crash.lab;

import java.util.ArrayList;
import java.util.List;

/**
 * Records when Ackmark is delayed during a crash test, using a thread that sleeps repeatedly. The
 * threads that emulate the device and read acknowledgements are delayed in the same way.
 * Thread-safe.
 */
public final class WakeUpDelay implements AutoCloseable {
  private static final long SLEEP_MS = 1;

  /** Threads wake up this late even on an idle machine. */
  private static final long USUAL_NS = 1_000_000;

  private final List<Delays.Interval> intervals = new ArrayList<>(); // guarded by this
  private long dueNs = System.nanoTime(); // guarded by this
  private final Thread thread =
      Thread.ofPlatform().daemon().name("ackmark-lateness").start(this::watch);

  private void watch() {
    while (true) {
      awake();
      try {
        Thread.sleep(SLEEP_MS);
      } catch (InterruptedException e) {
        return; // closed
      }
    }
  }

  private synchronized void awake() {
    long nowNs = System.nanoTime();
    if (nowNs - dueNs >= USUAL_NS) {
      intervals.add(new Delays.Interval(dueNs, nowNs));
    }
    dueNs = nowNs + (SLEEP_MS * 1_000_000);
  }

  /** Returns the delays so far, including one from which the thread has not woken yet. */
  public synchronized Delays delays() {
    awake();
    return new Delays(intervals, 0);
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
