package org.ackmark.bench.replicas.node;

import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Ties a node to the run that started it over ssh. The run renews the lease by sending bytes to the
 * node's standard input. The end of that input is not enough, because a dead link never ends it.
 */
public final class Lease {
  public static final Duration RENEWAL = Duration.ofSeconds(2);
  public static final Duration TERM = Duration.ofSeconds(30);

  private final Semaphore events = new Semaphore(0);
  private volatile boolean ended;

  /** Starts to read the renewals. */
  public Lease(InputStream renewals) {
    Thread.ofPlatform().daemon().name("ackmark-lease").start(() -> read(renewals));
  }

  private void read(InputStream renewals) {
    try {
      while (renewals.read() >= 0) {
        events.release();
      }
    } catch (IOException e) {
      // an input that fails has ended
    }
    ended = true;
    events.release();
  }

  /** Blocks until the input ends, or is silent for a term. */
  public void awaitEnd(Duration term) throws InterruptedException {
    while (!ended && events.tryAcquire(term.toNanos(), TimeUnit.NANOSECONDS)) {
      // renewed
    }
  }
}
