package org.ackmark.bench.watch;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.ackmark.results.judge.watch.Shape;
import org.ackmark.results.model.Quartiles;

/**
 * Finds the sizes of the syncs of one file family, and its bursts. Times count from the start of
 * the trace.
 */
final class ShapeRecorder {
  private static final int MAX_STEPS = 8192;
  private static final long FIRST_STEP_NS = 1_000_000_000L / 128;
  private static final int MAX_BURSTS = 256;

  /** Writes or syncs that are less far apart belong together. */
  private static final long GAP_NS = 250_000_000;

  /** A burst writes at least so many times as fast as the quietest quarter of the trace. */
  private static final int BURST_FACTOR = 4;

  /** Anything smaller is one commit, or a little of a slow trickle. */
  private static final long MIN_BURST_BYTES = 1 << 20;

  private static final int MIN_BURST_SYNCS = 20;

  private final long[] classSyncs = new long[Long.SIZE + 1]; // by the length of the size in bits
  private final long[] classBytes = new long[Long.SIZE + 1];
  private final long[] bytes = new long[MAX_STEPS];
  private final long[] syncs = new long[MAX_STEPS];
  private long stepNs = FIRST_STEP_NS;
  private long writeBacks;
  private long syncGroups;
  private long lastSyncEndNs;

  void wrote(long endNs, long written) {
    int step = reach(endNs);
    bytes[step] += written;
  }

  void synced(long startNs, long endNs, long written) {
    int step = reach(startNs);
    syncs[step]++;
    int sizeClass = Long.SIZE - Long.numberOfLeadingZeros(written);
    classSyncs[sizeClass]++;
    classBytes[sizeClass] += written;
    syncGroups += syncGroups == 0 || startNs - lastSyncEndNs >= GAP_NS ? 1 : 0;
    lastSyncEndNs = Math.max(lastSyncEndNs, endNs);
  }

  void startedWriteBack() {
    writeBacks++;
  }

  /** Returns the index for a time, and makes the steps long enough for it. */
  private int reach(long atNs) {
    while (atNs / stepNs >= MAX_STEPS) {
      for (long[] series : List.of(bytes, syncs)) {
        for (int i = 0; i < MAX_STEPS; i++) {
          series[i] = 2 * i < MAX_STEPS ? series[2 * i] + series[2 * i + 1] : 0;
        }
      }
      stepNs *= 2;
    }
    return (int) (Math.max(0, atNs) / stepNs);
  }

  Shape result(long watchedNs) {
    List<Shape.SizeClass> sizes =
        IntStream.range(0, classSyncs.length)
            .filter(i -> classSyncs[i] > 0)
            .mapToObj(i -> new Shape.SizeClass(classBytes[i] / classSyncs[i], classSyncs[i]))
            .toList();
    return new Shape(sizes, bursts(reach(watchedNs) + 1), writeBacks, syncGroups);
  }

  private List<Shape.Burst> bursts(int steps) {
    int gap = (int) Math.ceilDiv(GAP_NS, stepNs);
    double[] rates =
        IntStream.range(0, steps)
            .mapToDouble(i ->
                Arrays.stream(bytes, Math.max(0, i - gap / 2), Math.min(steps, i + gap / 2 + 1))
                    .average()
                    .orElse(0))
            .toArray();
    double mean = Arrays.stream(bytes, 0, steps).average().orElse(0);
    double threshold = Math.max(BURST_FACTOR * Quartiles.of(rates).lower(), mean);
    List<Shape.Burst> found = new ArrayList<>();
    int first = -1;
    int last = -1;
    for (int i = 0; i < steps; i++) {
      if (rates[i] > threshold && bytes[i] > threshold) {
        if (first >= 0 && i - last > gap) {
          found.add(burst(first, last));
          first = -1;
        }
        first = first < 0 ? i : first;
        last = i;
      }
    }
    if (first >= 0) {
      found.add(burst(first, last));
    }
    return found.stream()
        .filter(
            burst -> burst.writtenBytes() >= MIN_BURST_BYTES || burst.syncs() >= MIN_BURST_SYNCS)
        .sorted(Comparator.comparingLong(Shape.Burst::writtenBytes).reversed())
        .limit(MAX_BURSTS)
        .sorted(Comparator.comparingLong(Shape.Burst::startNs))
        .toList();
  }

  private Shape.Burst burst(int first, int last) {
    return new Shape.Burst(
        first * stepNs,
        (last + 1 - first) * stepNs,
        Arrays.stream(bytes, first, last + 1).sum(),
        Arrays.stream(syncs, first, Math.min(MAX_STEPS, last + 2))
            .sum()); // with the one that ends it
  }
}
