package org.ackmark.bench.crash.power;

/**
 * Measures scheduling latency during a crash test, using a thread that sleeps repeatedly and
 * records how late it wakes. Writer threads are delayed in the same way, so the result estimates
 * how late a writer may have received an acknowledgement. Thread-safe.
 */
final class WakeUpDelay implements AutoCloseable {
  private static final long SLEEP_MS = 1;

  private final Thread thread =
      Thread.ofPlatform().daemon().name("ackmark-lateness").start(this::watch);
  private volatile long maxNs;

  private void watch() {
    while (true) {
      long startNs = System.nanoTime();
      try {
        Thread.sleep(SLEEP_MS);
      } catch (InterruptedException e) {
        return; // closed
      }
      maxNs = Math.max(maxNs, System.nanoTime() - startNs - SLEEP_MS * 1_000_000);
    }
  }

  long maxNs() {
    return maxNs;
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
