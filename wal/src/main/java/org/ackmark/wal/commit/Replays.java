package org.ackmark.wal.commit;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.wal.thread.Uninterrupted;

/**
 * Tracks the log replays in progress. Segments being replayed must not be recycled. All replays
 * must finish before the log is closed or its tail is truncated. No lock is held while a record
 * visitor runs, so visitors can call the log. Thread-safe.
 */
final class Replays {
  /** A thread that has run out of stack can't notify, so those that wait also poll. */
  private static final long POLL_MS = 1000;

  private static final class Replay {
    private final Thread thread = Thread.currentThread();
    private final long fromLsn;
    private volatile boolean over;

    Replay(long fromLsn) {
      this.fromLsn = fromLsn;
    }
  }

  /** Reads records, and returns the LSN of the last one. */
  @FunctionalInterface
  interface Reading {
    long run() throws IOException;
  }

  private final List<Replay> running = new ArrayList<>(); // guarded by this, like the next field
  private int excluding; // threads that wait for the replays, or keep new ones out

  /**
   * Keeps the records from {@code fromLsn} on while they are read. First waits for a truncation.
   */
  long run(long fromLsn, Reading reading) throws IOException {
    Replay replay = new Replay(fromLsn);
    try {
      Uninterrupted.run(() -> begin(replay));
      return reading.run();
    } finally {
      replay.over = true;
      ended();
    }
  }

  private synchronized void begin(Replay replay) throws InterruptedException {
    while (excluding > 0 && !isInside()) { // the cut waits for the outer replay of this thread
      wait(POLL_MS);
    }
    running.add(replay);
  }

  private synchronized void ended() {
    forgetEnded();
    if (excluding > 0) {
      notifyAll();
    }
  }

  private void forgetEnded() {
    running.removeIf(replay -> replay.over);
  }

  private synchronized boolean isInside() {
    for (int i = 0; i < running.size(); i++) { // closing asks this, perhaps with a full heap
      if (running.get(i).thread == Thread.currentThread() && !running.get(i).over) {
        return true;
      }
    }
    return false;
  }

  /** Throws if called from a visitor, because the call would wait for the visitor's own replay. */
  void requireOutside(String call) {
    if (isInside()) {
      throw new IllegalStateException(
          "call="
              + call
              + " is not allowed in a RecordVisitor, because it would deadlock waiting for the"
              + " visitor's own replay to finish");
    }
  }

  /** The lowest LSN that a replay needs; {@link Long#MAX_VALUE} when none runs. */
  synchronized long lowestLsn() {
    forgetEnded();
    return running.stream().mapToLong(replay -> replay.fromLsn).min().orElse(Long.MAX_VALUE);
  }

  /** Runs the step when no replay runs, and lets none begin until it has ended. */
  void exclusively(Step step) throws IOException {
    synchronized (this) {
      excluding++;
    }
    try {
      Uninterrupted.run(this::awaitNone);
      step.run();
    } finally {
      synchronized (this) {
        excluding--;
        notifyAll();
      }
    }
  }

  private synchronized void awaitNone() throws InterruptedException {
    while (lowestLsn() != Long.MAX_VALUE) {
      wait(POLL_MS);
    }
  }
}
