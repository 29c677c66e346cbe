package org.ackmark.bench.replicas;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.bench.machine.TimerSlack;

/**
 * A precise single-threaded scheduler for emulated network delays. Exceptions thrown by tasks go to
 * the thread's uncaught-exception handler. Thread-safe.
 *
 * <p>The thread sleeps instead of spinning, so that it does not take a CPU from the replicas. A
 * sleeping thread wakes late, because the kernel may postpone timers (timer slack) and an idle CPU
 * needs time to resume. To compensate, the thread minimises its timer slack and shortens each sleep
 * by its median wake-up delay.
 */
final class DelayLine implements ZonedNetwork.Delays, AutoCloseable {
  /** A thread that wakes later than this waits for a processor, and an early alarm is no remedy. */
  private static final long MAX_EARLY_NS = 100_000;

  private static final long STEP_NS = 1_000;

  private record Task(long dueNs, long number, Runnable work) {}

  private final long startNs = System.nanoTime();
  private final Thread thread =
      Thread.ofPlatform().daemon().name("ackmark-zones").unstarted(this::run);
  private final Queue<Task> tasks = // guarded by this, as is the count
      new PriorityQueue<>(Comparator.comparingLong(Task::dueNs).thenComparingLong(Task::number));
  private long count;
  private long earlyNs; // only for the thread
  private volatile boolean closed;

  @Override
  public long nowNs() {
    return System.nanoTime() - startNs;
  }

  @Override
  public synchronized void at(long dueNs, Runnable work) {
    if (count == 0) {
      thread.start();
    }
    Task task = new Task(dueNs, count++, work);
    tasks.add(task);
    if (tasks.element().number == task.number) {
      LockSupport.unpark(thread);
    }
  }

  private void run() {
    TimerSlack.shorten();
    while (!closed) {
      Task first = first();
      if (first == null) {
        LockSupport.park(this);
      } else if (first.dueNs - earlyNs > nowNs()) {
        sleepUntil(first.dueNs - earlyNs);
      } else {
        runReporting(take());
      }
    }
  }

  private synchronized Task first() {
    return tasks.peek();
  }

  private synchronized Task take() {
    return tasks.remove();
  }

  private void sleepUntil(long alarmNs) {
    LockSupport.parkNanos(this, alarmNs - nowNs());
    long lateNs = nowNs() - alarmNs;
    if (lateNs >= 0) { // else a new task woke it; equal steps up and down settle at the median
      earlyNs = Math.clamp(earlyNs + (lateNs > earlyNs ? STEP_NS : -STEP_NS), 0, MAX_EARLY_NS);
    }
  }

  private void runReporting(Task task) {
    try {
      task.work.run();
    } catch (RuntimeException e) {
      thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
    }
  }

  /** Stops the thread, and drops the tasks that have not run. */
  @Override
  public void close() {
    closed = true;
    LockSupport.unpark(thread);
  }
}
