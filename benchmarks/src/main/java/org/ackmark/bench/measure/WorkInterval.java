package org.ackmark.bench.measure;

import java.util.List;

/**
 * The number of operations that a benchmark's writers completed in one period of activity, and the
 * length of that period. When two periods are added together, the pause between them is not
 * counted.
 *
 * @param operations the number of operations other than commits
 * @param startNs start of the first operation, by {@link System#nanoTime}
 * @param activeNs the time from the start of the first operation to the end of the last, excluding
 *     pauses; 0 if there were no operations
 */
public record WorkInterval(long commits, long operations, long startNs, long activeNs) {
  static final WorkInterval NONE = new WorkInterval(0, 0, 0, 0);

  static WorkInterval of(List<Writer> writers, long nowNs) {
    List<Writer> active = writers.stream().filter(w -> !w.idle()).toList();
    if (active.isEmpty()) {
      return new WorkInterval(0, 0, nowNs, 0);
    }
    long commits = active.stream().mapToLong(Writer::commits).sum();
    long operations = active.stream().mapToLong(Writer::operations).sum();
    long startAgoNs = active.stream().mapToLong(w -> nowNs - w.firstStartNs()).max().orElse(0);
    long endAgoNs = active.stream().mapToLong(w -> nowNs - w.lastEndNs()).min().orElse(0);
    long activeNs = Math.max(1, startAgoNs - endAgoNs);
    return new WorkInterval(commits, operations, nowNs - startAgoNs, activeNs);
  }

  /** Returns the operations whose times are recorded: the commits, if there are any. */
  long timed() {
    return commits > 0 ? commits : operations;
  }

  /** Returns a copy that lasts until {@code endNs}, unless it is empty or ends later. */
  WorkInterval until(long endNs) {
    return activeNs == 0
        ? this
        : new WorkInterval(commits, operations, startNs, Math.max(activeNs, endNs - startNs));
  }

  WorkInterval plus(WorkInterval later) {
    return new WorkInterval(
        commits + later.commits,
        operations + later.operations,
        activeNs == 0 ? later.startNs : startNs,
        activeNs + later.activeNs);
  }
}
