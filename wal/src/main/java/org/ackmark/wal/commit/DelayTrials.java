package org.ackmark.wal.commit;

import java.util.stream.IntStream;

/**
 * Finds the group delay with the shortest tail of response times. A delay helps where frequent
 * syncs exhaust something, such as a quota of CPU time or of requests, and only a trial shows that.
 *
 * <p>Each window scores the present delay. A delay without a score is assumed to cause no stalls,
 * and the next window takes the best one. So a longer delay is tried only while it could win, and
 * never on a machine without stalls. A delay that has lost is tried again at growing intervals.
 *
 * <p>A stall costs more than a delay. So a new log begins with a delay of a few syncs, and tries
 * shorter ones only after some seconds.
 *
 * <p>The score is the eighth-power mean of the time that a commit would wait if it came at a random
 * moment. Like a high percentile it is dominated by stalls, but it needs no histogram. It is
 * weighted by time and not by commits, because a stall often stops the writers too. Thread-safe.
 */
final class DelayTrials {
  /** After no delay come 100 µs to 51 ms, in steps of √2. */
  private static final int DELAYS = 20;

  private static final double SHORTEST_NS = 100_000;

  /** A shorter delay has mostly passed during the sync before, and changes nothing. */
  private static final double MIN_SYNCS = 1.5;

  private static final double MAX_SYNCS = 16;

  /** Two periods of a usual CPU quota. */
  private static final long WINDOW_NS = 200_000_000;

  private static final int MIN_WINDOW_GROUPS = 32;

  /** The shortest of so many first syncs sets the first delay; most of them are slow. */
  private static final int FIRST_GROUPS = 64;

  private static final double FIRST_DELAY_SYNCS = 4;

  /** No shorter delay is tried until the windows have covered this time. */
  private static final long OPENING_NS = 3_000_000_000L;

  /** A score is the mean of about so many windows. */
  private static final int SCORED_WINDOWS = 8;

  /** The first retry comes soon, because the first windows of a process are always slow. */
  private static final int FIRST_PAUSE_WINDOWS = 3;

  private static final int MAX_PAUSE_WINDOWS = 1_500;
  private static final int PAUSE_GROWTH = 5;

  /** A delay that was the best for so long has outlived what counted against it. */
  private static final int PROVEN_WINDOWS = 50;

  /** The estimate of the median moves by this factor with each sync. */
  private static final double MEDIAN_STEP = 1.03;

  /** What is known of one delay. */
  private static final class Trial {
    final long delayNs;
    double scoreNs;
    int windows; // in the score; 0 if there is none
    int pauseWindows = FIRST_PAUSE_WINDOWS; // after its next failure
    long retryWindow;

    Trial(int index) {
      delayNs = index == 0 ? 0 : Math.round(SHORTEST_NS * Math.pow(2, (index - 1) / 2.0));
    }

    /** Once a delay is known well, one stall of another cause must not end it. */
    void score(double tailNs) {
      double ns = tailNs + (double) delayNs / 8; // among like tails the shorter median wins
      ns = windows >= SCORED_WINDOWS ? Math.min(ns, 2 * scoreNs) : ns;
      scoreNs += (ns - scoreNs) / Math.min(++windows, SCORED_WINDOWS);
      pauseWindows = windows >= PROVEN_WINDOWS ? FIRST_PAUSE_WINDOWS : pauseWindows;
    }

    void failedIn(long window) {
      retryWindow = window + pauseWindows;
      pauseWindows = Math.min(PAUSE_GROWTH * pauseWindows, MAX_PAUSE_WINDOWS);
    }
  }

  private final Trial[] trials =
      IntStream.range(0, DELAYS).mapToObj(Trial::new).toArray(Trial[]::new);
  private volatile Trial present = trials[0];

  // guarded by this, like the trials
  private double syncNs;
  private Trial first; // null until the first syncs are known
  private double scoredNs; // by all windows
  private long window;
  private int groups; // of this window, like the next two fields
  private double coveredNs;
  private double eighthPowers; // integrated over the time

  long delayNs() {
    return present.delayNs;
  }

  /** Notes a group that took the commits from {@code fromNs} on, and its write and sync. */
  synchronized void synced(long fromNs, long beginNs, long endNs) {
    double shortestNs = (double) Math.max(1, endNs - beginNs);
    if (first == null) {
      open(shortestNs);
      return;
    }
    double longestNs = shortestNs + (double) Math.max(1, beginNs - fromNs);
    double factor = shortestNs > syncNs ? MEDIAN_STEP : 1 / MEDIAN_STEP;
    syncNs *= factor;
    eighthPowers += (ninthPower(longestNs) - ninthPower(shortestNs)) / 9;
    coveredNs += longestNs - shortestNs;
    if (++groups >= MIN_WINDOW_GROUPS && coveredNs >= WINDOW_NS) {
      present.score(Math.pow(eighthPowers / coveredNs, 1.0 / 8));
      scoredNs += coveredNs;
      choose();
      groups = 0;
      coveredNs = 0;
      eighthPowers = 0;
    }
  }

  private void open(double ns) {
    syncNs = groups == 0 ? ns : Math.min(syncNs, ns);
    if (++groups == FIRST_GROUPS) {
      groups = 0;
      for (int i = 0; i < DELAYS && present.delayNs < FIRST_DELAY_SYNCS * syncNs; i++) {
        present = trials[i];
      }
      first = present;
    }
  }

  private static double ninthPower(double x) {
    double cube = x * x * x;
    return cube * cube * cube;
  }

  private void choose() {
    window++;
    Trial best = present;
    Trial shorter = null; // than the present one
    for (Trial each : trials) {
      if (scoredNs < OPENING_NS && each.delayNs < first.delayNs) {
        continue;
      }
      if (each.delayNs == 0
          || (each.delayNs >= MIN_SYNCS * syncNs && each.delayNs <= MAX_SYNCS * syncNs)) {
        best = expectedNs(each) < expectedNs(best) ? each : best;
        shorter = each.delayNs < present.delayNs ? each : shorter;
      }
    }
    if (best != present) {
      present.failedIn(window);
    } else if (shorter != null && window >= shorter.retryWindow) {
      shorter.windows = 0;
      best = shorter;
    }
    for (Trial each : trials) { // a longer delay gets a new chance when it is next needed
      if (each.delayNs > best.delayNs
          && best.windows >= SCORED_WINDOWS
          && window >= each.retryWindow) {
        each.windows = 0;
      }
    }
    present = best;
  }

  /** Without a stall a commit waits for the delay or the sync before, and then for its own sync. */
  private double expectedNs(Trial trial) {
    return trial.windows > 0
        ? trial.scoreNs
        : Math.max((double) trial.delayNs, syncNs) + 1.5 * syncNs;
  }
}
