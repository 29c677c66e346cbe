package org.ackmark.wal.commit;

import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * A spin-then-park wait for one of the log's background threads. The thread spins briefly first,
 * because waking a parked thread takes longer than a brief spin. If spinning repeatedly finds no
 * work, the thread spins only occasionally, leaving the CPU to the producers.
 */
final class Parking {
  /** On a single CPU, spinning keeps the awaited thread from running. */
  private static final boolean CAN_SPIN = Runtime.getRuntime().availableProcessors() > 1;

  private static final boolean ONE_CARRIER =
      Integer.getInteger(
              "jdk.virtualThreadScheduler.parallelism", Runtime.getRuntime().availableProcessors())
          == 1;

  /** Shorter than a write to the device. */
  private static final long REST_NS = 20_000;

  /** A fraction of a write to the device. */
  private static final long NAP_NS = 50_000;

  /**
   * After this many spins in a row without work, only one of {@link #TRIED_ONCE_OF} waits begins
   * with a spin.
   */
  private static final int MAX_FUTILE_SPINS = 4;

  private static final int TRIED_ONCE_OF = 64;

  private volatile Thread parked;
  private int
      futileSpins; // spins in a row without work; used by the waiting thread, like the next field
  private int waits;

  /**
   * Returns once {@code ready} holds. Ignores interrupts, which are not used to stop a log's
   * thread.
   */
  void await(BooleanSupplier ready, long spinNs) {
    await(ready, spinNs, () -> 0);
  }

  /**
   * Like {@link #await(BooleanSupplier, long)}, but checks again after {@code pollIntervalNs} if
   * that is not 0.
   */
  void await(BooleanSupplier ready, long spinNs, LongSupplier pollIntervalNs) {
    if (ready.getAsBoolean() || spinNs > 0 && spinPays() && spinNoted(ready, spinNs)) {
      return;
    }
    parked = Thread.currentThread();
    while (!ready.getAsBoolean()) {
      long sleepNs = pollIntervalNs.getAsLong();
      if (sleepNs > 0) {
        LockSupport.parkNanos(this, sleepNs);
      } else {
        LockSupport.park(this);
      }
      Thread.interrupted(); // otherwise park would return at once from now on
    }
    parked = null;
  }

  private boolean spinPays() {
    waits++;
    return CAN_SPIN && (futileSpins < MAX_FUTILE_SPINS || waits % TRIED_ONCE_OF == 0);
  }

  private boolean spinNoted(BooleanSupplier ready, long spinNs) {
    boolean paid = spin(ready, spinNs);
    futileSpins = paid ? 0 : futileSpins + 1;
    return paid;
  }

  /**
   * Spins until {@code ready} holds, for at most {@code maxNs}; returns false when the time ran
   * out.
   */
  static boolean spin(BooleanSupplier ready, long maxNs) {
    long start = System.nanoTime();
    do {
      for (int i = 0; i < 8; i++) {
        if (ready.getAsBoolean()) {
          return true;
        }
        pause();
      }
    } while (System.nanoTime() - start < maxNs);
    return false;
  }

  /**
   * Pauses for some tens of nanoseconds, so that the thread does not read the watched cache lines
   * while others write them.
   */
  static void pause() {
    for (int i = 0; i < 16; i++) {
      Thread.onSpinWait();
    }
  }

  /**
   * Lets another thread run; for a thread that waits for it in a loop. A virtual thread must leave
   * its carrier for a moment: virtual threads that only yield are scheduled in turn among
   * themselves, and one that has just been woken never gets a carrier.
   */
  static void rest() {
    if (Thread.currentThread().isVirtual()) {
      sleep(REST_NS);
    } else {
      Thread.yield();
    }
  }

  /**
   * Sleeps for a moment; for a thread that waits for the device in a loop and is not urgent, so
   * that the awaited thread can use the CPU.
   */
  static void nap() {
    sleep(NAP_NS);
  }

  /** An interrupted thread sleeps too, and stays interrupted; {@code park} would return at once. */
  private static void sleep(long ns) {
    boolean interrupted = Thread.interrupted();
    LockSupport.parkNanos(ns);
    if (interrupted) {
      LockSupport.parkNanos(ns); // an interrupt leaves a permit too, which ended the first at once
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Whether no other virtual thread can run until this one parks. It keeps its carrier during a
   * sync, so if it synced by itself, no other writer would ever join its group.
   */
  static boolean holdsTheOnlyCarrier() {
    return ONE_CARRIER && Thread.currentThread().isVirtual();
  }

  /** Whether the thread sleeps. */
  boolean isParked() {
    return parked != null;
  }

  /** Wakes the thread if it sleeps; call it after the change that {@code ready} checks. */
  void signal() {
    Thread thread = parked;
    if (thread != null) {
      LockSupport.unpark(thread);
    }
  }
}
