package org.ackmark.quorum.sim;

import java.time.Duration;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;
import org.ackmark.quorum.net.Timer;

/**
 * The event loop of the cluster simulation, which runs tasks sequentially in virtual time. Tasks
 * that are due at the same time run in the order in which they were scheduled. Time passes only
 * between tasks. An exception from a task goes to the caller of the loop. Not thread-safe.
 */
public final class EventLoop {
  private static final Comparator<Event> ORDER =
      Comparator.<Event>comparingLong(event -> event.atNs).thenComparingLong(event -> event.number);

  private final PriorityQueue<Event> events = new PriorityQueue<>(ORDER);
  private long nowNs;
  private long scheduled;

  /** Creates a loop at time 0 without tasks. */
  public EventLoop() {}

  private static final class Event {
    private final long atNs;
    private final long number;
    private final Runnable task;
    private boolean cancelled;

    private Event(long atNs, long number, Runnable task) {
      this.atNs = atNs;
      this.number = number;
      this.task = task;
    }
  }

  /** The virtual time in nanoseconds since the loop was created. */
  public long nowNs() {
    return nowNs;
  }

  /**
   * Schedules a task to run once after the delay.
   *
   * @throws IllegalArgumentException when the delay is negative
   */
  public Timer.Pending after(long delayNs, Runnable task) {
    if (delayNs < 0) {
      throw new IllegalArgumentException("delayNs=" + delayNs);
    }
    Event event = new Event(nowNs + delayNs, scheduled++, task);
    events.add(event);
    return () -> event.cancelled = true;
  }

  /** Runs the next task; returns false when there is none. */
  public boolean step() {
    Event event = next();
    if (event == null) {
      return false;
    }
    events.remove();
    nowNs = event.atNs;
    event.task.run();
    return true;
  }

  private Event next() {
    while (!events.isEmpty() && events.peek().cancelled) {
      events.remove();
    }
    return events.peek();
  }

  /**
   * Runs tasks until the condition holds.
   *
   * @return whether it holds; false when the time limit was reached or no task was left before that
   */
  public boolean runUntil(BooleanSupplier condition, Duration limit) {
    long endNs = nowNs + limit.toNanos();
    while (!condition.getAsBoolean()) {
      Event event = next();
      if (event == null || event.atNs > endNs) {
        return false;
      }
      step();
    }
    return true;
  }

  /** Advances virtual time by this duration, running all tasks that become due. */
  public void runFor(Duration span) {
    long endNs = nowNs + span.toNanos();
    runUntil(() -> false, span);
    nowNs = endNs;
  }
}
