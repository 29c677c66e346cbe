package org.ackmark.quorum.sim;

import org.ackmark.quorum.net.Timer;

/**
 * The clock and timer of a simulated node, valid until the node next crashes. After the crash,
 * pending tasks and replies are dropped.
 */
final class SimTimer implements Timer {
  private final EventLoop loop;
  private final WallClock wall;
  private boolean over;

  SimTimer(EventLoop loop, WallClock wall) {
    this.loop = loop;
    this.wall = wall;
  }

  void end() {
    over = true;
  }

  boolean isOver() {
    return over;
  }

  /** Returns a task that does nothing after the end. */
  Runnable untilOver(Runnable task) {
    return () -> {
      if (!over) {
        task.run();
      }
    };
  }

  @Override
  public long nowNs() {
    return loop.nowNs();
  }

  @Override
  public long wallMicros() {
    return wall.micros();
  }

  @Override
  public Pending schedule(long delayNs, Runnable task) {
    return loop.after(delayNs, untilOver(task));
  }
}
