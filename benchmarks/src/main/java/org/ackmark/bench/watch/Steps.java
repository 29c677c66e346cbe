package org.ackmark.bench.watch;

import java.util.Arrays;
import java.util.List;
import org.ackmark.results.judge.watch.FileFamily.Step;

/**
 * A time series of write and sync statistics for one group of traced files, with a fixed number of
 * buckets. When all buckets are used, adjacent pairs are merged and the bucket width doubles.
 */
final class Steps {
  static final int MAX_STEPS = 256;

  /** Doubles to 125 ms, 250 ms and whole seconds. */
  private static final long FIRST_STEP_NS = 1_000_000_000L / 128;

  private static final Step EMPTY = new Step(0, 0, 0, 0);

  private final Step[] steps = new Step[MAX_STEPS];
  private long stepNs = FIRST_STEP_NS;

  Steps() {
    Arrays.fill(steps, EMPTY);
  }

  /** Returns the length of a step in a watch of this length. */
  static long stepNs(long watchedNs) {
    long ns = FIRST_STEP_NS;
    while (watchedNs / ns >= MAX_STEPS) {
      ns *= 2;
    }
    return ns;
  }

  void add(long atNs, Step step) {
    int index = reach(atNs);
    steps[index] = sum(steps[index], step);
  }

  /** Returns the index for a time, and makes the steps long enough for it. */
  private int reach(long atNs) {
    while (atNs / stepNs >= MAX_STEPS) {
      for (int i = 0; i < MAX_STEPS; i++) {
        steps[i] = 2 * i < MAX_STEPS ? sum(steps[2 * i], steps[2 * i + 1]) : EMPTY;
      }
      stepNs *= 2;
    }
    return (int) (atNs / stepNs);
  }

  private static Step sum(Step first, Step second) {
    return new Step(
        first.syncs() + second.syncs(),
        first.writtenBytes() + second.writtenBytes(),
        Math.max(first.slowestWriteNs(), second.slowestWriteNs()),
        Math.max(first.slowestSyncNs(), second.slowestSyncNs()));
  }

  List<Step> result(long watchedNs) {
    int last = reach(watchedNs);
    return List.of(Arrays.copyOf(steps, last + 1));
  }
}
