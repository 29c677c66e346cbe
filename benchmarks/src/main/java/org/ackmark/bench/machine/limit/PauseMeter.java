package org.ackmark.bench.machine.limit;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.ackmark.results.judge.limit.Pauses;
import org.ackmark.results.judge.limit.Wait;

/**
 * Detects process pauses by sleeping repeatedly and measuring how late each wake-up is (G. Tene,
 * jHiccup). Garbage collection and scheduler counters identify the cause. The meter runs on one CPU
 * at a time, so it may miss a pause that affects only other CPUs. Not thread-safe.
 */
final class PauseMeter {
  /** Shorter delays are normal scheduling. */
  static final long MIN_PAUSE_NS = 1_000_000;

  /** Up to this much of the start of a pause goes unseen. */
  static final long SLEEP_NS = 1_000_000;

  private static final int MAX_KEPT = 4096;

  /** The clocks that the meter reads on its own thread; tests replace them. */
  interface Clocks {
    long nowNs();

    void sleepUntil(long ns);

    /** Returns the total of the pauses that the JVM's collectors report. */
    long collectionNs();

    /** Returns the total time in which this thread was ready to run and got no CPU. */
    long runQueueNs();

    /** Returns the total time that a CPU quota withheld. May be slow to read. */
    long throttledNs();
  }

  private final Clocks clocks;
  private final Map<Wait, LongestSpans> longest = new EnumMap<>(Wait.class);
  private final Map<Wait, Pauses> totals = new EnumMap<>(Wait.class);
  private long collectionNs;
  private long runQueueNs;
  private long throttledNs;
  private long lastNs;

  PauseMeter(Clocks clocks) {
    this.clocks = clocks;
    for (Wait kind : Wait.PAUSES) {
      longest.put(kind, new LongestSpans(MAX_KEPT));
      totals.put(kind, Pauses.NONE);
    }
    collectionNs = clocks.collectionNs();
    runQueueNs = clocks.runQueueNs();
    throttledNs = clocks.throttledNs();
    lastNs = clocks.nowNs();
  }

  /** Sleeps once, and records a pause if more time than that has passed since the last call. */
  void poll() {
    long dueNs = lastNs + SLEEP_NS;
    clocks.sleepUntil(dueNs);
    long awakeNs = clocks.nowNs();
    // A pause that begins after the clock was read is already in these accounts. What does not fit
    // into the time so far is left for the next call, which finds the clock late.
    long collectedNs = Math.min(clocks.collectionNs() - collectionNs, awakeNs - lastNs);
    long queuedNs = Math.min(clocks.runQueueNs() - runQueueNs, awakeNs - lastNs);
    collectionNs += collectedNs;
    runQueueNs += queuedNs;
    lastNs = awakeNs;
    long lateNs = awakeNs - dueNs;
    if (lateNs >= MIN_PAUSE_NS) {
      Wait kind = kind(lateNs, collectedNs, queuedNs);
      longest.get(kind).add(dueNs, awakeNs, 0);
      totals.put(kind, totals.get(kind).plus(lateNs));
    }
  }

  private Wait kind(long lateNs, long collectedNs, long queuedNs) {
    long withheldNs = clocks.throttledNs() - throttledNs;
    throttledNs += withheldNs;
    if (2 * collectedNs >= lateNs) {
      return Wait.JVM_PAUSE;
    }
    // Some kernels count the time of a throttled thread as time in the run queue.
    return 2 * queuedNs >= lateNs && 2 * withheldNs < lateNs ? Wait.PROCESSOR : Wait.PAUSED_MACHINE;
  }

  /** Returns the pauses of a kind; only the longest if there are more than 4096. */
  List<Span> spans(Wait kind) {
    return longest.get(kind).spans();
  }

  Map<Wait, Pauses> totals() {
    return Map.copyOf(totals);
  }
}
