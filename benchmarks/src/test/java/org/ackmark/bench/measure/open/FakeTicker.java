package org.ackmark.bench.measure.open;

import java.util.Comparator;
import java.util.PriorityQueue;

/** A clock that advances only during waits, and runs the actions that are due in order. */
public final class FakeTicker implements Ticker {
  private record Event(long atNs, Runnable what) {}

  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::atNs));
  private long nowNs;

  @Override
  public synchronized long nowNs() {
    return nowNs;
  }

  @Override
  public synchronized void awaitNs(long untilNs) {
    while (!events.isEmpty() && events.peek().atNs() <= untilNs) {
      Event event = events.remove();
      nowNs = Math.max(nowNs, event.atNs());
      event.what().run();
    }
    nowNs = Math.max(nowNs, untilNs);
  }

  /** Lets time pass. */
  public synchronized void pass(long ns) {
    awaitNs(nowNs + ns);
  }

  /** Schedules an action. */
  synchronized void at(long atNs, Runnable what) {
    events.add(new Event(atNs, what));
  }

  @Override
  public void park() {
    awaitNs(nowNs() + 50_000);
  }
}
