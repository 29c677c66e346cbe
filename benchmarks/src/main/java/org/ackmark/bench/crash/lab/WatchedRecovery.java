package org.ackmark.bench.crash.lab;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.process.AwakeClock;
import org.ackmark.bench.process.Tasks;
import org.ackmark.wal.thread.Uninterrupted;

/** Runs the recovery of a third-party log on its own thread, because it may never end. */
public final class WatchedRecovery {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
  private static final Duration TO_STOP = Duration.ofSeconds(5);

  private WatchedRecovery() {}

  /**
   * Blocks until the recovery ends, or interrupts it after the limit and reports it as late.
   *
   * @throws TooSlowException if it ignores the interrupt; its disk can't be used again then
   */
  public static RecoveryFinding of(Callable<RecoveryFinding> recovery, long limitNs)
      throws IOException {
    FutureTask<RecoveryFinding> task = new FutureTask<>(recovery);
    Thread thread = Thread.ofPlatform().daemon().name("recovery").start(task);
    try {
      for (AwakeClock clock = new AwakeClock(); clock.elapsedNs() < limitNs; ) {
        if (thread.join(POLL_INTERVAL)) {
          return Tasks.result(task);
        }
      }
    } catch (InterruptedException e) {
      stop(thread);
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the test was interrupted");
    }
    String late = "the recovery and its first commit did not end within " + Quantity.ofNs(limitNs);
    if (!stop(thread)) {
      throw new TooSlowException(late, "look for a deadlock or an endless loop in the log");
    }
    return new RecoveryFinding(0, RecoveryFinding.ContentFault.LATE, late, limitNs);
  }

  private static boolean stop(Thread thread) {
    thread.interrupt();
    Uninterrupted.run(() -> thread.join(TO_STOP));
    return !thread.isAlive();
  }
}
