package org.ackmark.bench.watch;

import java.util.ArrayDeque;
import java.util.Deque;

/** Detects syncs that follow a timer, from the pauses between them. */
final class SyncTimer {
  /** Syncs that follow each other sooner belong to one tick, or to a steady stream of commits. */
  private static final long MIN_PAUSE_NS = 30_000_000;

  /** Two such pauses suggest a timer. Shorter ones must repeat more often. */
  private static final long LONG_PAUSE_NS = 900_000_000;

  private static final int MIN_PAUSES = 3;
  private static final int MAX_PAUSES = 64;
  private static final double TOLERANCE = 0.25;

  private final Deque<Long> pausesNs = new ArrayDeque<>(); // the latest
  private long pauses;
  private long pausedNs;
  private boolean begun;
  private long firstTickNs;
  private long lastTickNs;
  private long lastEndNs;

  void add(long startNs, long endNs) {
    long gapNs = begun ? Math.max(0, startNs - lastEndNs) : 0;
    firstTickNs = begun ? firstTickNs : startNs;
    begun = true;
    lastEndNs = endNs;
    if (gapNs >= MIN_PAUSE_NS) {
      pauses++;
      pausedNs += gapNs;
      lastTickNs = startNs;
      pausesNs.addLast(gapNs);
      if (pausesNs.size() > MAX_PAUSES) {
        pausesNs.removeFirst();
      }
    }
  }

  /** Returns the mean time from tick to tick; null unless similar pauses fill most of the time. */
  Long intervalNs() {
    if (pauses < 2 || 2 * pausedNs < lastEndNs - firstTickNs) {
      return null;
    }
    long medianNs = pausesNs.stream().sorted().toList().get(pausesNs.size() / 2);
    long similar =
        pausesNs.stream().filter(ns -> Math.abs(ns - medianNs) <= TOLERANCE * medianNs).count();
    boolean regular =
        3 * similar >= 2L * pausesNs.size() && (pauses >= MIN_PAUSES || medianNs >= LONG_PAUSE_NS);
    return regular ? (lastTickNs - firstTickNs) / pauses : null;
  }
}
