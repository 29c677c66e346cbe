package org.ackmark.wal.thread;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.lang.ref.Reference;

/**
 * A Linux futex on which platform threads sleep until one system call wakes them all. {@link
 * java.util.concurrent.locks.LockSupport} needs one system call per thread, so using it to wake
 * many threads takes longer than a disk sync. Thread-safe.
 *
 * <p>The JVM treats a thread that sleeps on the futex as running native code. The thread's state is
 * {@code RUNNABLE}, and an interrupt does not wake it.
 */
public final class Futex {
  private static final VarHandle COUNTER = ValueLayout.JAVA_INT.varHandle();
  private static final int CACHE_LINE_BYTES = 128;
  private static final int TIMEOUT_AT = 64; // struct timespec
  private static final long NS_PER_SECOND = 1_000_000_000;
  private static final boolean SUPPORTED = FutexCalls.isLinked();

  private final MemorySegment memory = Arena.ofAuto().allocate(CACHE_LINE_BYTES, CACHE_LINE_BYTES);

  /** A thread sleeps for at most {@code longestSleepNs} at a time. */
  public Futex(long longestSleepNs) {
    memory.set(JAVA_LONG, TIMEOUT_AT, longestSleepNs / NS_PER_SECOND);
    memory.set(JAVA_LONG, TIMEOUT_AT + Long.BYTES, longestSleepNs % NS_PER_SECOND);
  }

  /** Whether this system has futexes and the JVM may call them; if not, no thread may sleep. */
  public static boolean isSupported() {
    return SUPPORTED;
  }

  /** How often {@link #wakeAll} was called. */
  public int wakeUps() {
    return (int) COUNTER.getVolatile(memory, 0L);
  }

  /**
   * Sleeps until the next call of {@link #wakeAll}. Returns at once if that was called since {@link
   * #wakeUps} returned {@code wakeUps}, and may return early.
   */
  public void sleep(int wakeUps) {
    try {
      FutexCalls.futexWait(memory.address(), wakeUps, memory.address() + TIMEOUT_AT);
    } finally {
      Reference.reachabilityFence(memory);
    }
  }

  public void wakeAll() {
    try {
      COUNTER.getAndAdd(memory, 0L, 1);
      FutexCalls.futexWake(memory.address());
    } finally {
      Reference.reachabilityFence(memory);
    }
  }
}
