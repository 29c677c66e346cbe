package org.ackmark.bench.crash.power;

/**
 * Measures how late threads get a processor while a log is recorded: a thread sleeps repeatedly and
 * measures the delay. Callers may receive an acknowledgement this late. Thread-safe.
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
