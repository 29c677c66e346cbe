package org.ackmark.bench.measure;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.bench.scenario.SizeMix;
import org.ackmark.results.model.Breakdown;
import org.ackmark.results.store.latency.LatencyHistogram;

/**
 * Sorts the commits of a measurement by their start, by their size, and by whether they met a burst
 * of background I/O. Thread-safe. It takes a lock of the shard, so plain loads do without it.
 */
public final class BreakdownRecorder {
  private static final int PLANNED_STEPS = 200;
  private static final int MAX_STEPS = 2 * PLANNED_STEPS;

  private final SizeMix sizes; // null if all records have one size
  private final boolean keepsTimeline;
  private final BurstClock clock;
  private final List<Part> parts;
  private BackgroundWriter background; // null while there is none; guarded by this

  public BreakdownRecorder(Scenario scenario, BurstClock clock) {
    this.clock = clock;
    this.sizes = scenario.sizes();
    this.keepsTimeline = scenario.background() != null;
    this.parts = Stream.generate(Part::new).limit(scenario.shards()).toList();
  }

  public Part of(Shard shard) {
    return parts.get(shard.index());
  }

  /** Forgets all commits. A window begins now; {@code beside} is null if the log is alone in it. */
  public synchronized void begin(long windowNs, BackgroundWriter beside) {
    background = beside;
    long nowNs = System.nanoTime();
    parts.forEach(part -> part.begin(nowNs, windowNs));
  }

  /** Ends the window and its background I/O, like {@link BackgroundWriter#finish}. */
  public synchronized Breakdown finish() throws IOException {
    Part sum = new Part();
    sum.stepNs = parts.stream().mapToLong(Part::stepNs).max().orElseThrow();
    parts.forEach(part -> part.addTo(sum));
    BackgroundWriter beside = background;
    background = null;
    return new Breakdown(
        beside == null ? null : beside.finish(sum.byBursts[1].latency()),
        keepsTimeline ? sum.timeline() : null,
        sizes == null
            ? null
            : IntStream.range(0, sum.bySize.size()).mapToObj(sum::ofSize).toList());
  }

  /** The commits of one shard. Thread-safe. */
  public final class Part {
    private final List<LatencyHistogram> bySize =
        Stream.generate(LatencyHistogram::new)
            .limit(sizes == null ? 1 : sizes.sizes().size())
            .toList();
    private final LatencyHistogram[] byBursts = {new LatencyHistogram(), new LatencyHistogram()};
    private final long[] maxNs = new long[MAX_STEPS];
    private long startNs = System.nanoTime();
    private long stepNs = 1;

    private Part() {}

    private synchronized void begin(long nowNs, long windowNs) {
      bySize.forEach(LatencyHistogram::reset);
      byBursts[1].reset();
      Arrays.fill(maxNs, 0);
      startNs = nowNs;
      stepNs = Math.max(1, windowNs / PLANNED_STEPS);
    }

    /** Notes a commit by the index of its size, and its times by {@link System#nanoTime}. */
    public synchronized void record(int size, long fromNs, long toNs) {
      long ns = Math.max(0, toNs - fromNs);
      bySize.get(size).record(ns);
      byBursts[clock.burstsSince(fromNs)].record(ns);
      long atNs = Math.max(0, fromNs - startNs);
      while (atNs / stepNs >= MAX_STEPS) {
        doubleSteps();
      }
      int step = (int) (atNs / stepNs);
      maxNs[step] = Math.max(maxNs[step], ns);
    }

    private void doubleSteps() {
      for (int i = 0; i < MAX_STEPS; i++) {
        maxNs[i] = 2 * i < MAX_STEPS ? Math.max(maxNs[2 * i], maxNs[2 * i + 1]) : 0;
      }
      stepNs *= 2;
    }

    private synchronized long stepNs() {
      return stepNs;
    }

    private synchronized void addTo(Part sum) {
      while (stepNs < sum.stepNs) {
        doubleSteps();
      }
      Arrays.setAll(sum.maxNs, i -> Math.max(sum.maxNs[i], maxNs[i]));
      sum.byBursts[1].add(byBursts[1]);
      for (int i = 0; i < bySize.size(); i++) {
        sum.bySize.get(i).add(bySize.get(i));
      }
    }

    private Breakdown.Timeline timeline() {
      int steps = MAX_STEPS;
      while (steps > 0 && maxNs[steps - 1] == 0) {
        steps--;
      }
      return new Breakdown.Timeline(stepNs, Arrays.stream(maxNs, 0, steps).boxed().toList());
    }

    private Breakdown.OfSize ofSize(int index) {
      LatencyHistogram times = bySize.get(index);
      return new Breakdown.OfSize(sizes.sizes().get(index).bytes(), times.count(), times.latency());
    }
  }
}
