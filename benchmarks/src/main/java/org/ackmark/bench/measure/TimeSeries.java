package org.ackmark.bench.measure;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.results.store.latency.LatencyInterval;
import org.ackmark.results.store.latency.Timing;

/**
 * Records per-second throughput and per-interval latency histograms during a benchmark iteration,
 * to reveal drift. Thread-safe.
 */
final class TimeSeries {
  private static final long SECOND_NS = 1_000_000_000;

  /** Shorter than usual, to show for how long nothing is acknowledged after a fault. */
  private static final long FAULT_INTERVAL_NS = 100_000_000;

  private static final int MAX_INTERVALS = 300; // a histogram has 270 kB

  /** With more writers, taking their times would disturb them, so they get a single interval. */
  private static final int MAX_WRITERS = 16;

  private final WriterGroup group;
  private final long intervalNs;
  private final List<LatencyInterval> intervals = new ArrayList<>();
  private final List<Double> perSecond = new ArrayList<>();
  private LatencyHistogram empty = new LatencyHistogram();
  private Instant intervalStartedAt = Instant.now();
  private long intervalStartNs;
  private long secondStartNs;
  private long completed;
  private int intervalsAtCut;

  /** Discards earlier times. A series that is not {@code stored} has a single interval. */
  TimeSeries(WriterGroup group, boolean stored, long durationNs, boolean fault) {
    long stepNs = fault ? FAULT_INTERVAL_NS : SECOND_NS;
    boolean split = stored && durationNs > stepNs && group.writers().size() <= MAX_WRITERS;
    this.group = group;
    this.intervalNs = split ? stepNs * (durationNs / stepNs / MAX_INTERVALS + 1) : Long.MAX_VALUE;
    takeInterval();
    intervals.clear();
  }

  synchronized void start() {
    intervalStartedAt = Instant.now();
    intervalStartNs = System.nanoTime();
    secondStartNs = intervalStartNs;
    completed = group.completed();
  }

  /** Ends the second or the interval if it is over. */
  synchronized void poll() {
    long nowNs = System.nanoTime();
    if (nowNs - secondStartNs >= SECOND_NS) {
      long count = group.completed();
      perSecond.add((count - completed) * (double) SECOND_NS / (nowNs - secondStartNs));
      completed = count;
      secondStartNs = nowNs;
    }
    if (nowNs - intervalStartNs >= intervalNs) {
      takeInterval();
      intervalStartNs = nowNs;
    }
  }

  /** Ends the interval now, and returns the service times since the last call. */
  synchronized LatencyHistogram cut() {
    takeInterval();
    intervalStartNs = System.nanoTime();
    List<LatencyInterval> since = intervals.subList(intervalsAtCut, intervals.size());
    intervalsAtCut = intervals.size();
    return LatencyInterval.merged(since, Timing.SERVICE);
  }

  /** Returns all intervals that have values. The writers must be idle. */
  synchronized List<LatencyInterval> finish() {
    takeInterval();
    return List.copyOf(intervals);
  }

  synchronized List<Double> perSecond() {
    return List.copyOf(perSecond);
  }

  private void takeInterval() {
    Instant now = Instant.now();
    for (Timing timing : Timing.values()) {
      group.takeTimes(timing, empty);
      if (empty.count() > 0) {
        intervals.add(new LatencyInterval(timing, intervalStartedAt, now, empty));
        empty = new LatencyHistogram();
      }
    }
    intervalStartedAt = now;
  }
}
