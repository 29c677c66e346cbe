package org.ackmark.wal.commit;

import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Lets virtual threads through a short section one at a time, so that they never queue at the locks
 * in it.
 *
 * <p>While a lock's holder has lost its processor, the other carriers run hundreds of virtual
 * threads into that lock. A lock then wakes one of them, and the next only when that one has run.
 * Each is scheduled behind all the threads that are running, so the last waits for hundreds of
 * their rounds. A fair lock would make every thread wait like that. Here all waiters are woken at
 * once, and each loses one round.
 *
 * <p>This is no lock, and guards nothing. Platform threads pass freely, because the kernel runs a
 * woken thread soon. So do interrupted threads. A thread that stays inside for long loses its place
 * to a waiter. Thread-safe.
 */
public final class Turnstile implements AutoCloseable {
  /** Longer than a section takes while its thread runs. */
  private static final long SPIN_NS = 5_000;

  /**
   * The thread inside may never leave: its stack may have overflowed, or the waiters may be pinned
   * to the carriers that it needs.
   */
  private static final long PATIENCE_NS = 200_000_000;

  private record Sleeper(Thread thread, Sleeper earlier) {}

  private final AtomicReference<Thread> inside = new AtomicReference<>();
  private final AtomicReference<Sleeper> sleepers = new AtomicReference<>();
  private final long patienceNs;

  public Turnstile() {
    this(PATIENCE_NS);
  }

  Turnstile(long patienceNs) {
    this.patienceNs = patienceNs;
  }

  /** Begins the section, which {@link #close} ends. Blocks while another thread is inside. */
  public Turnstile enter() {
    Thread self = Thread.currentThread();
    if (self.isVirtual() && !inside.compareAndSet(null, self)) {
      awaitEntry(self);
    }
    return this;
  }

  private void awaitEntry(Thread self) {
    Thread awaited = null;
    long deadlineNs = 0;
    while (!Parking.spin(() -> inside.get() == null && inside.compareAndSet(null, self), SPIN_NS)) {
      sleepers.updateAndGet(earlier -> new Sleeper(self, earlier));
      Thread other = inside.get();
      if (other != awaited) {
        awaited = other;
        deadlineNs = System.nanoTime() + patienceNs;
      }
      if (other != null) {
        long leftNs = deadlineNs - System.nanoTime();
        if (leftNs > 0 && !self.isInterrupted()) {
          LockSupport.parkNanos(this, leftNs);
        } else if (inside.compareAndSet(other, self)) {
          return;
        }
      }
    }
  }

  /** Ends the section, and wakes all threads that wait. Does not block. */
  @Override
  public void close() {
    Thread self = Thread.currentThread();
    if (self.isVirtual() && inside.compareAndSet(self, null) && sleepers.get() != null) {
      for (Sleeper next = sleepers.getAndSet(null); next != null; next = next.earlier) {
        LockSupport.unpark(next.thread);
      }
    }
  }
}
